/**
 * Runs a topology whose workers are all in this process, for LocalCluster and for `storm-lab local` with one worker.
 */
import { must, type StormLabError } from "../../platform/base/index.ts";
import { type Runtime, Scope, type Timer } from "../../runtime/index.ts";
import { planTopology, type TaskScope } from "../executor/index.ts";
import { type Conf, mergeConf, nameComponentSpecs, type StormTopology, type TaskHook } from "../topology/index.ts";
import { InprocessHub } from "../transport/index.ts";
import {
  componentError,
  memoryFullError,
  memoryLowError,
  mergeReports,
  reportedError,
  type ThreadOptions,
  type TopologyReport,
  Worker,
  type WorkerReport,
  watchMemory,
} from "../worker/index.ts";
import { assignTasks } from "./assign.ts";
import { Completion, type CompletionSettings } from "./completion.ts";

export interface InProcessOptions extends CompletionSettings {
  readonly runtime: Runtime;
  readonly topologyId: string;
  readonly name: string;
  readonly conf: Conf;
  readonly topology: StormTopology;
  readonly workers: number;
  readonly codeDirectory: string;
  /** Every task gets these hooks, for instance to see its emits. */
  readonly hooks?: readonly TaskHook[];
  /** Enables additional threads. Requires a single worker and a topology that was loaded from a file. */
  readonly threads?: ThreadOptions;
  /** True if the topology never completes, because more input may come. Default: false. */
  readonly isUnbounded?: boolean;
  /** Called with non-fatal errors from components and the transport. A fatal error rejects `completed` instead. */
  readonly onError?: (error: StormLabError) => void;
}

const completionPollMs = 10;

export class InProcessTopology {
  /**
   * Resolves when every spout is exhausted and nothing is pending or queued. Rejects when user code has failed.
   * Never settles after `stop`.
   */
  readonly completed: Promise<void>;
  /** An error of user code that occurred after `completed` had settled, or during `stop`. */
  lateFailure: StormLabError | null = null;
  readonly #options: InProcessOptions;
  readonly #workers: Worker[];
  /** Stays open until the run has completed, failed or stopped. */
  readonly #scope: Scope;
  readonly #startedMs: number;
  #failure: StormLabError | null = null;
  readonly #settle: { reject: (error: StormLabError) => void };

  /** Creates the components; nothing runs before `open`. */
  constructor(options: InProcessOptions) {
    const { runtime, topology, conf, hooks } = options;
    this.#options = options;
    const plan = planTopology(topology.description, mergeConf(conf, { "topology.workers": options.workers }));
    const assignment = assignTasks(plan, options.workers);
    const hub = new InprocessHub(runtime);
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.completed = promise;
    this.#settle = { reject };
    // Callers need not wait for completion.
    promise.catch(() => {});
    this.#startedMs = runtime.clock.monotonicMs();
    const names = nameComponentSpecs(topology.description.components);
    this.#workers = [...assignment.keys()].map(
      (worker) =>
        new Worker({
          runtime,
          topologyId: options.topologyId,
          topologyName: options.name,
          topology,
          plan,
          assignment,
          worker,
          port: 0,
          codeDirectory: options.codeDirectory,
          transport: hub.createTransport({ worker }),
          ...(hooks === undefined ? {} : { hooks }),
          ...(options.threads === undefined ? {} : { threads: options.threads }),
          listener: {
            onFailure: (failure) => this.#end(componentError(failure, names)),
            onReportedError: (failure) => options.onError?.(reportedError(failure, names)),
            onProblem: (error) => options.onError?.(error),
          },
        }),
    );
    const completion = new Completion(options);
    this.#scope = new Scope(runtime);
    this.#scope.ended.catch(reject);
    if (options.isUnbounded === true) return;
    this.#scope.every(completionPollMs, () => {
      const ending = completion.check(
        this.#workers.map((worker) => worker.localProgress),
        runtime.clock.monotonicMs(),
      );
      if (ending === null) return;
      if (ending !== "over") {
        for (const worker of this.#workers) {
          if ("tickAt" in ending) worker.sendLastTicks(ending.tickAt);
          else worker.releaseHeld(ending.keptAt);
        }
        return;
      }
      void this.#scope.close();
      resolve();
    });
  }

  static async start(options: InProcessOptions): Promise<InProcessTopology> {
    const running = new InProcessTopology(options);
    await running.open();
    return running;
  }

  /** Opens the components, then lets the spouts emit. If user code fails, `completed` rejects. */
  async open(): Promise<void> {
    const addresses = await Promise.all(this.#workers.map((worker) => worker.listen()));
    for (const worker of this.#workers) worker.connect(new Map(addresses.entries()));
    for (const worker of this.#workers) {
      if (!(await worker.open())) return;
    }
    for (const worker of this.#workers) worker.start(true);
  }

  /** The task that `open` or `stop` waits for. */
  get awaited(): TaskScope | null {
    return this.#workers.map((worker) => worker.runner.awaited).find((scope) => scope !== null) ?? null;
  }

  /** If user code throws while its values are read, this throws the same error that `completed` rejects with. */
  report(results = true): TopologyReport {
    const reports = this.#workers.map((worker) => this.#readReport(worker, results));
    return mergeReports(reports, this.#options.runtime.clock.monotonicMs() - this.#startedMs);
  }

  /**
   * Like `report`, but first collects from the additional threads. `entriesMax` limits the entries of a large value.
   */
  async gatherReport(results: boolean, entriesMax = Number.POSITIVE_INFINITY): Promise<TopologyReport> {
    if (!results) {
      for (const worker of this.#workers) await worker.gather();
      return this.report(false);
    }
    const timed = await Promise.all(this.#workers.map((worker) => worker.gatherReport(entriesMax))).catch(
      (thrown: unknown) => {
        throw this.#failure ?? thrown;
      },
    );
    const reports = timed.map(({ report }) => report);
    return mergeReports(reports, this.#options.runtime.clock.monotonicMs() - this.#startedMs);
  }

  /** Warns when memory is low, and fails the topology when it runs out. Use only if the process has a single worker. */
  watchMemory(limitMb: number | null): Timer {
    const { runtime, onError } = this.#options;
    return watchMemory({
      runtime,
      limitMb,
      worker: must(this.#workers[0], "a worker"),
      onWarning: (problem) => onError?.(memoryLowError(problem, null)),
      onFull: (problem) => this.fail(memoryFullError(problem, null)),
    });
  }

  activate(): void {
    for (const worker of this.#workers) worker.setActive(true);
  }

  deactivate(): void {
    for (const worker of this.#workers) worker.setActive(false);
  }

  /** Fails the topology with an error that user code has thrown outside of the components' methods. */
  fail(error: StormLabError): void {
    for (const worker of this.#workers) worker.abandon();
    this.#end(error);
  }

  async stop(): Promise<void> {
    void this.#scope.close();
    for (const worker of this.#workers) await worker.stop();
  }

  #readReport(worker: Worker, results: boolean): WorkerReport {
    try {
      return worker.report(results);
    } catch (thrown) {
      throw this.#failure ?? thrown;
    }
  }

  #end(error: StormLabError): void {
    this.#failure ??= error;
    if (this.#scope.signal.aborted) this.lateFailure ??= error;
    void this.#scope.close();
    this.#settle.reject(error);
  }
}
