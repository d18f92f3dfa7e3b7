/**
 * Starts the next worker of a slot before its topology is known, for `storm-lab dev --cluster`, which replaces its
 * topology at each save. The process loads storm-lab, and waits for a topology's id. An unused standby exits with the
 * supervisor. docs/design/workers.md says why.
 */
import { getErrorMessage } from "../../platform/base/index.ts";
import { type Child, type Runtime, Scope, type SpawnOptions, type Timer } from "../../runtime/index.ts";
import { createUuid } from "../cluster-state/index.ts";

/** Returns the command of a worker that waits for its topology's id. */
export type BuildCommand = (port: number, workerId: string) => Pick<SpawnOptions, "program" | "args">;

/**
 * The messages that a supervisor sends to a standby worker. No scope owns that process, because a worker outlives its
 * supervisor.
 */
export interface StandbyProcess {
  assign(topologyId: string): void;
}

export interface StandbyWorker {
  readonly workerId: string;
  readonly child: Child;
}

interface Standby extends StandbyWorker {
  hasExited: boolean;
}

/** Delays the standby so that it does not compete for CPU with the worker that has just started. */
const startAfterMs = 1000;
/** An unused standby is stopped this long after the slot's worker exits. */
const keptMs = 10_000;
/** A running process cannot switch its output files, so they are moved to the worker's log folder later. */
const outputFiles = { stdout: "worker.log.out", stderr: "worker.log.err" } as const;

export class StandbyWorkers {
  readonly #runtime: Runtime;
  readonly #folder: string;
  readonly #buildCommand: BuildCommand;
  /** The key is the port. Null means that the standby could not be started. */
  readonly #standbys = new Map<number, Promise<Standby | null>>();
  /** Each port has one timer, for the next start or end of its standby. */
  readonly #timers = new Map<number, Timer>();
  readonly #scope: Scope;

  /** `folder` holds the output of the standbys. It must be on the file system of the workers' logs. */
  constructor(runtime: Runtime, folder: string, buildCommand: BuildCommand) {
    this.#runtime = runtime;
    this.#folder = folder;
    this.#buildCommand = buildCommand;
    this.#scope = new Scope(runtime);
    this.#scope.defer(() => Promise.all([...this.#standbys.keys()].map((port) => this.#discard(port))));
  }

  /** Gives the slot a standby for as long as `worker` runs, and a little longer. */
  keepBeside(port: number, worker: Child): void {
    const start = this.#schedule(port, startAfterMs, () => {
      if (!this.#standbys.has(port)) this.#standbys.set(port, this.#start(port));
    });
    void worker.exited.then(() => {
      if (this.#timers.get(port) === start) this.#schedule(port, keptMs, () => this.#discard(port));
    });
  }

  /**
   * Returns the slot's standby, whose output goes to the folder `artifacts` from now on. The caller sends it the
   * topology's id, or kills it. Returns null if there is none, or that folder has the output of an earlier worker.
   */
  async take(port: number, artifacts: string): Promise<StandbyWorker | null> {
    const { fs } = this.#runtime;
    const pending = this.#standbys.get(port);
    if (pending === undefined || (await fs.stat(`${artifacts}/${outputFiles.stdout}`)) !== null) return null;
    if (!this.#standbys.delete(port)) return null;
    const standby = await pending;
    if (standby === null) return null;
    try {
      if (standby.hasExited) throw new Error("it has exited");
      for (const name of Object.values(outputFiles)) await fs.rename(this.#getPath(port, name), `${artifacts}/${name}`);
      return standby;
    } catch (error) {
      this.#runtime.log.warn(`SLOT ${port}: not using the standby worker: ${getErrorMessage(error)}`);
      await this.#end(port, standby);
      return null;
    }
  }

  /** Stops all standbys. */
  close(): Promise<void> {
    return this.#scope.close();
  }

  #schedule(port: number, delayMs: number, action: () => unknown): Timer {
    this.#timers.get(port)?.cancel();
    const timer = this.#scope.after(delayMs, action);
    this.#timers.set(port, timer);
    return timer;
  }

  async #start(port: number): Promise<Standby | null> {
    const { fs, processes, random, log } = this.#runtime;
    const workerId = createUuid(random);
    try {
      await fs.makeDirectory(this.#folder);
      const output = {
        stdout: this.#getPath(port, outputFiles.stdout),
        stderr: this.#getPath(port, outputFiles.stderr),
      };
      // Truncate any output files that a killed supervisor left behind.
      for (const path of Object.values(output)) await fs.writeFile(path, new Uint8Array());
      const child = await processes.spawn({
        ...this.#buildCommand(port, workerId),
        channel: true,
        detached: true,
        output,
      });
      const standby = { workerId, child, hasExited: false };
      void child.exited.then(() => {
        standby.hasExited = true;
      });
      log.info(`SLOT ${port}: standby worker ${workerId} has process ${child.pid}`);
      return standby;
    } catch (error) {
      log.warn(`SLOT ${port}: could not start a standby worker: ${getErrorMessage(error)}`);
      return null;
    }
  }

  async #discard(port: number): Promise<void> {
    const pending = this.#standbys.get(port);
    this.#standbys.delete(port);
    const standby = (await pending) ?? null;
    if (standby !== null) await this.#end(port, standby);
  }

  async #end(port: number, { child }: Standby): Promise<void> {
    child.signal("SIGKILL");
    for (const name of Object.values(outputFiles))
      await this.#runtime.fs.remove(this.#getPath(port, name)).catch(() => {});
  }

  #getPath(port: number, name: string): string {
    return `${this.#folder}/${port}.${name}`;
  }
}
