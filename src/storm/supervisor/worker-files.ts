/**
 * The files that a node keeps for each worker that it has launched, in `workers/<worker id>/` as in Storm. `pids/<pid>`
 * identifies the process in case its pid is reused. The worker writes `heartbeats/`. `port` and `topology` say what it
 * runs, `generation` which version of its code and conf, and `settings.json` with which settings.
 */

import { LSWorkerHeartbeat } from "../../platform/wire/thrift/index.ts";
import { listFolderIfExists, type Runtime, readTextIfExists, stretchTimeout } from "../../runtime/index.ts";
import { blockedFile, type ErrorReport, hangFile, LocalState, readSavingMs } from "../cluster-state/index.ts";
import { type WorkerSettings, workerSettingsFile } from "../conf/index.ts";

export interface WorkerPid {
  readonly pid: number;
  readonly identity: string;
  /** True for a component's process, which the worker has started; false for the worker itself. */
  readonly isComponent: boolean;
}

/** Storm's key in a worker's heartbeat files. */
const heartbeatKey = "worker-heartbeat";
/**
 * The extra shutdown time for a Java worker, which needs about four seconds to close Netty before it runs its hooks.
 * With Storm's default of three seconds, the total matches the ten-second timeout of `storm-lab down`.
 */
export const javaShutdownSecs = 7;

export class WorkerFiles {
  readonly #runtime: Runtime;
  readonly #root: string;
  /**
   * The heartbeat readers by worker id. They are reused for their cache, because each is polled three times a second.
   */
  readonly #heartbeats = new Map<string, LocalState>();

  constructor(runtime: Runtime, localDir: string) {
    this.#runtime = runtime;
    this.#root = `${localDir}/workers`;
  }

  /** Returns the worker ids. */
  list(): Promise<string[]> {
    return this.#listNames(this.#root);
  }

  async prepare(workerId: string, port: number, topologyId: string, settings: WorkerSettings | null): Promise<void> {
    const { fs } = this.#runtime;
    const home = this.getHome(workerId);
    for (const name of ["pids", "heartbeats", "tmp"]) await fs.makeDirectory(`${home}/${name}`);
    await fs.writeFile(`${home}/port`, Buffer.from(`${port}\n`));
    await fs.writeFile(`${home}/topology`, Buffer.from(`${topologyId}\n`));
    if (settings !== null) await fs.writeFile(`${home}/${workerSettingsFile}`, Buffer.from(JSON.stringify(settings)));
  }

  recordGeneration(workerId: string, generation: number): Promise<void> {
    return this.#runtime.fs.writeFile(`${this.getHome(workerId)}/generation`, Buffer.from(`${generation}\n`));
  }

  /** Returns the `CodeStore` generation that the worker was launched with. None is recorded for 0. */
  async readGeneration(workerId: string): Promise<number> {
    return Number(await this.#readText(`${this.getHome(workerId)}/generation`));
  }

  async readPort(workerId: string): Promise<number | null> {
    const text = await this.#readText(`${this.getHome(workerId)}/port`);
    return text === null ? null : Number(text);
  }

  async recordPid(workerId: string, pid: number): Promise<void> {
    const identity = this.#runtime.processes.getIdentity(pid);
    if (identity === null) return;
    await this.#runtime.fs.writeFile(`${this.getHome(workerId)}/pids/${pid}`, Buffer.from(identity));
  }

  /** Returns the worker's running processes, the worker itself first. */
  async listRunning(workerId: string): Promise<WorkerPid[]> {
    const folder = `${this.getHome(workerId)}/pids`;
    const found: WorkerPid[] = [];
    for (const name of await this.#listNames(folder)) {
      const pid = Number(name);
      const [identity = "", component] = ((await this.#readText(`${folder}/${name}`)) ?? "").split(" ");
      if (identity !== "" && this.#runtime.processes.getIdentity(pid) === identity)
        found.push({ pid, identity, isComponent: component !== undefined });
    }
    return found.sort((a, b) => Number(a.isComponent) - Number(b.isComponent));
  }

  /** Returns the worker's latest hang report and consumes it, or returns null if there is none. */
  async takeHang(workerId: string): Promise<ErrorReport | null> {
    const path = `${this.getHome(workerId)}/${hangFile}`;
    const line = (await readTextIfExists(this.#runtime.fs, path))?.split("\n").at(-2);
    if (line === undefined) return null;
    await this.#runtime.fs.remove(path);
    return JSON.parse(line) as ErrorReport;
  }

  /** Returns true if the worker has said since the last call that user code blocks it. */
  async takeBlockedMark(workerId: string): Promise<boolean> {
    const path = `${this.getHome(workerId)}/${blockedFile}`;
    if ((await readTextIfExists(this.#runtime.fs, path)) === null) return false;
    await this.#runtime.fs.remove(path);
    return true;
  }

  /** True if the worker has ever written its pid file. */
  async hasRecord(workerId: string): Promise<boolean> {
    return (await this.#listNames(`${this.getHome(workerId)}/pids`)).length > 0;
  }

  /**
   * Returns the worker's heartbeat, or null if there is no readable one yet. The `__system` executor, which Apache's
   * worker lists but nimbus never assigns, is removed.
   */
  async readHeartbeat(workerId: string): Promise<LSWorkerHeartbeat | null> {
    const state =
      this.#heartbeats.get(workerId) ?? new LocalState(this.#runtime, `${this.getHome(workerId)}/heartbeats`);
    this.#heartbeats.set(workerId, state);
    const heartbeat = await state.get(heartbeatKey, LSWorkerHeartbeat);
    return heartbeat === null
      ? null
      : { ...heartbeat, executors: heartbeat.executors.filter(({ task_start }) => task_start > 0) };
  }

  /** Detects a Java worker by the storm.yaml in its folder, which other workers do not have. */
  async isJava(workerId: string): Promise<boolean> {
    return (await this.#runtime.fs.stat(`${this.getHome(workerId)}/storm.yaml`)) !== null;
  }

  /** Returns how much longer than supervisor.worker.shutdown.sleep.secs the worker may take to exit. */
  async readExtraShutdownMs(workerId: string): Promise<number> {
    const { timers } = this.#runtime;
    if (await this.isJava(workerId)) return stretchTimeout(timers, javaShutdownSecs * 1000);
    return readSavingMs(this.#runtime, this.getHome(workerId));
  }

  remove(workerId: string): Promise<void> {
    this.#heartbeats.delete(workerId);
    return this.#runtime.fs.remove(this.getHome(workerId));
  }

  getHome(workerId: string): string {
    return `${this.#root}/${workerId}`;
  }

  #listNames(folder: string): Promise<string[]> {
    return listFolderIfExists(this.#runtime.fs, folder);
  }

  async #readText(path: string): Promise<string | null> {
    return (await readTextIfExists(this.#runtime.fs, path))?.trim() ?? null;
  }
}
