/** Holds the request for a savepoint in ZooKeeper, renews it, and collects the tasks' reports. */
import { pause, waitFor } from "../../runtime/index.ts";
import {
  getReportsPath,
  getRequestPath,
  getTopologyPath,
  type SavepointRequest,
  type TaskReport,
} from "../savepoint/index.ts";
import type { SavepointContext } from "./context.ts";
import { interrupted, savepointFailedError } from "./errors.ts";

/** The time between two renewals. Tasks poll more often. */
const roundMs = 250;
/** A request that is not renewed within this time belongs to a command that has died. */
const abandonedMs = 3000;
/** Tasks have this long to remove their blobs and their reports. */
const releaseMs = 5000;

export class Request {
  readonly #context: SavepointContext;
  readonly #topology: { readonly id: string; readonly name: string };
  #request: SavepointRequest;
  #text: string | null = null;

  constructor(context: SavepointContext, topology: { readonly id: string; readonly name: string }, isDrain = false) {
    this.#context = context;
    this.#topology = topology;
    this.#request = {
      id: Buffer.from(context.runtime.random.bytes(8)).toString("hex"),
      phase: "pausing",
      isDrain,
      round: 0,
    };
  }

  get id(): string {
    return this.#request.id;
  }

  get isDrain(): boolean {
    return this.#request.isDrain === true;
  }

  /** The round of the last renewal. */
  get round(): number {
    return this.#request.round;
  }

  /**
   * Writes the request, replacing an abandoned one. If another one is in progress, a drain waits for its end, and a
   * savepoint throws SL-SAVEPOINT-FAILED.
   */
  async begin(): Promise<void> {
    const { transactional, runtime, signal } = this.#context;
    let other: string | null = null;
    const wait = { what: "another request to end", intervalMs: abandonedMs, isExact: true, signal };
    await waitFor(runtime, { ...wait, timeoutMs: this.isDrain ? Infinity : 0 }, async () => {
      const before = other;
      other = await transactional.get(getRequestPath(this.#topology.id));
      return other === null || other === before;
    });
    if (other !== null && !this.isDrain) await pause(runtime.timers, abandonedMs, signal);
    await this.#write(other, this.#request);
  }

  /**
   * Renews the request, waits for a moment, and returns the reports that answer it, by task id.
   * Throws SL-SAVEPOINT-FAILED.
   */
  async poll(phase: SavepointRequest["phase"]): Promise<ReadonlyMap<number, TaskReport>> {
    const { transactional, runtime, signal } = this.#context;
    await this.renew(phase);
    await pause(runtime.timers, roundMs, signal);
    const folder = getReportsPath(this.#topology.id);
    const names = await transactional.list(folder);
    const texts = await Promise.all(names.map((name) => transactional.get(`${folder}/${name}`)));
    const reports = texts.map(
      (text, index) => [Number(names[index]), text ? (JSON.parse(text) as TaskReport) : null] as const,
    );
    return new Map(reports.flatMap(([task, report]) => (report?.id === this.#request.id ? [[task, report]] : [])));
  }

  /** Throws SL-SAVEPOINT-FAILED if the command is interrupted, or if another command has replaced the request. */
  async renew(phase: SavepointRequest["phase"]): Promise<void> {
    if (this.#context.signal.aborted) throw savepointFailedError(this.#topology.name, interrupted);
    await this.#write(this.#text, { ...this.#request, phase, round: this.round + 1 });
  }

  /** Deletes the request, which resumes the tasks unless they are stopped. Never rejects: the lease expires anyway. */
  async release(): Promise<void> {
    await this.#remove().catch(() => undefined);
  }

  async #remove(): Promise<void> {
    const { transactional, runtime } = this.#context;
    const { id } = this.#topology;
    if (this.#text === null || (await transactional.get(getRequestPath(id))) !== this.#text) return;
    if (this.#request.phase !== "stopped") await transactional.remove(getRequestPath(id));
    const wait = { what: "the tasks to resume", intervalMs: roundMs, timeoutMs: releaseMs };
    await waitFor(runtime, wait, async () => (await transactional.list(getReportsPath(id))).length === 0);
    await transactional.remove(getTopologyPath(id));
  }

  async #write(before: string | null, request: SavepointRequest): Promise<void> {
    const text = JSON.stringify(request);
    if (!(await this.#context.transactional.replace(getRequestPath(this.#topology.id), before, text))) {
      throw savepointFailedError(this.#topology.name, {
        en: "another command is taking a savepoint of this topology, or this command was paused or disconnected for too long",
        zh: "另一条命令正在为该 topology 创建 savepoint，或本命令暂停或断开连接的时间过长",
      });
    }
    this.#request = request;
    this.#text = text;
  }
}
