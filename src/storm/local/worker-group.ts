/** Drives the worker processes of one topology on this machine, for `storm-lab local` and `storm-lab check`. */
import type { StormLabError } from "../../platform/base/index.ts";
import {
  type Calls,
  type Child,
  type ChildChannel,
  createNotifier,
  type ExitStatus,
  type Notifier,
  type Runtime,
  Scope,
  type SpawnOptions,
  spawnChild,
  withTimeout,
} from "../../runtime/index.ts";
import { toWorkerError } from "../worker/index.ts";

export interface ConnectableWorker {
  /** Receives the addresses of all workers. Called again whenever a worker is replaced. */
  connect(addresses: ReadonlyMap<number, string>): void;
}

export interface WorkerGroupOptions<Local> {
  readonly runtime: Runtime;
  readonly command: Pick<SpawnOptions, "args" | "heapMbMax">;
  createHandlers(worker: number): Local;
  onOutput?(worker: number, stream: "stdout" | "stderr", line: string): void;
  toExitError(worker: number, status: ExitStatus): StormLabError;
  /** Called with the error passed to `fail`, or when a worker exits unexpectedly. */
  onFailure(worker: number, error: StormLabError): void;
}

type Call<Remote, Result> = (call: Calls<Remote>, worker: number) => Promise<Result>;

/** A group of worker processes, numbered from 0. Disposing of the group kills them. */
export class WorkerGroup<Remote extends ConnectableWorker, Local extends object> implements AsyncDisposable {
  /** Sends an event to every worker. */
  readonly notifyAll = createNotifier<Remote>(() => this.#listChildren());
  readonly #options: WorkerGroupOptions<Local>;
  readonly #scope: Scope;
  /** A worker is removed from this map before it is stopped deliberately. */
  readonly #members = new Map<number, ChildChannel<Remote, Local>>();
  readonly #addresses = new Map<number, string>();

  constructor(options: WorkerGroupOptions<Local>) {
    this.#options = options;
    this.#scope = new Scope(options.runtime);
  }

  /**
   * Starts these workers, and connects them with each other and with the running workers. `load` returns the address of
   * its worker.
   */
  async launch(workers: readonly number[], load: Call<Remote, string>): Promise<void> {
    await Promise.all(workers.map(async (worker) => this.#addresses.set(worker, await this.spawn(worker, load))));
    const addresses = new Map([...this.#addresses].sort(([a], [b]) => a - b));
    createNotifier<ConnectableWorker>(() => this.#listChildren()).connect(addresses);
  }

  /** Starts one worker, and returns the result of a first call. */
  async spawn<Result>(worker: number, first: Call<Remote, Result>): Promise<Result> {
    const options = this.#options;
    const toExitError = (status: ExitStatus) => options.toExitError(worker, status);
    const member = await spawnChild<Remote, Local>(options.runtime, this.#scope, {
      ...options.command,
      output: "pipe",
      handlers: options.createHandlers(worker),
      toExitError,
    });
    this.#members.set(worker, member);
    member.child.onOutput((stream, line) => options.onOutput?.(worker, stream, line));
    void member.child.exited.then((status) => {
      if (this.#members.get(worker) === member) this.fail(worker, toExitError(status));
    });
    return first(member.channel.call, worker).catch(throwWorkerError);
  }

  /** Returns the results in the order of the workers. Rejects as soon as one has failed. */
  callAll<Result>(call: Call<Remote, Result>): Promise<Result[]> {
    const members = [...this.#members].sort(([a], [b]) => a - b);
    return Promise.all(members.map(([worker, { channel }]) => call(channel.call, worker))).catch(throwWorkerError);
  }

  notify(workers: readonly number[]): Notifier<Remote> {
    return createNotifier(() => workers.flatMap((worker) => this.#members.get(worker)?.child ?? []));
  }

  /** Reports the failure of a worker, and rejects its pending calls because it may never respond. */
  fail(worker: number, error: StormLabError): void {
    this.#options.onFailure(worker, error);
    this.#members.get(worker)?.channel.rejectCalls(error);
  }

  async kill(worker: number): Promise<void> {
    const child = this.#members.get(worker)?.child;
    this.#members.delete(worker);
    child?.signal("SIGKILL");
    await child?.exited;
  }

  /** Call after telling the workers to stop. Returns the workers that are still running after `limitMs`. */
  async waitForExits(limitMs: number): Promise<number[]> {
    const running = new Map(this.#members);
    this.#members.clear();
    const exits = [...running].map(([worker, { child }]) => child.exited.then(() => running.delete(worker)));
    await withTimeout(this.#options.runtime.timers, limitMs, Promise.all(exits), () => []);
    return [...running.keys()].sort((a, b) => a - b);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Signal all workers at once, so that none sees its peers die.
    await Promise.all([...[...this.#members.keys()].map((worker) => this.kill(worker)), this.#scope.close()]);
  }

  #listChildren(): Child[] {
    return [...this.#members.values()].map(({ child }) => child);
  }
}

function throwWorkerError(thrown: unknown): never {
  throw toWorkerError(thrown);
}
