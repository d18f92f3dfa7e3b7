/** Runs a topology in several worker processes on this machine, connected by ZeroMQ: `storm-lab local --workers N`. */
import {
  defineError,
  exitCodes,
  fromErrorData,
  type StormLabError,
  workerDiedError,
} from "../../platform/base/index.ts";
import { type ExitStatus, type Runtime, Scope, stretchTimeout, waitFor, withTimeout } from "../../runtime/index.ts";
import {
  heapFullError,
  isHeapFullLine,
  type MemoryProblem,
  memoryLowError,
  mergeReports,
  type TopologyReport,
  toHeapOption,
  toWorkerError,
  type WorkerReport,
} from "../worker/index.ts";
import { closeMsMax, closeTimeoutError } from "./closing.ts";
import { Completion, type CompletionSettings } from "./completion.ts";
import type { LocalWorker, LocalWorkerListener, WorkerSpec } from "./messages.ts";
import { WorkerGroup } from "./worker-group.ts";

export interface ProcessesOptions extends Pick<CompletionSettings, "onAckWait"> {
  readonly runtime: Runtime;
  /** The storm-lab command that runs a worker. */
  readonly workerCommand: string;
  readonly spec: Omit<WorkerSpec, "worker">;
  /** True if the topology never completes, because more input may come. Default: false. */
  readonly isUnbounded?: boolean;
  readonly onError: (error: StormLabError) => void;
  /** Called with each line that user code prints. */
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
}

const completionPollMs = 20;
/** A worker has this long to report its counters and results; a healthy one needs milliseconds. */
const responseTimeoutMs = 5000;
/** The timeout for final results is longer, because a finished worker is slow only if its results are large. */
const finalResultsMsMax = 90_000;

export class ProcessesTopology {
  /** See `InProcessTopology.completed`. */
  readonly completed: Promise<void>;
  /** See `InProcessTopology.lateFailure`. */
  lateFailure: StormLabError | null = null;
  readonly #options: ProcessesOptions;
  readonly #group: WorkerGroup<LocalWorker, LocalWorkerListener>;
  readonly #workers: readonly number[];
  readonly #completion = Promise.withResolvers<void>();
  /** Closed when the topology has completed, failed or stopped. */
  readonly #running: Scope;
  /** The last memory warning of each worker. `#heapFull` lists the workers whose V8 heap ran out. */
  readonly #warned = new Map<number, MemoryProblem>();
  readonly #heapFull = new Set<number>();
  readonly #absent = new Set<number>();
  #startedMs = 0;

  constructor(options: ProcessesOptions) {
    const { runtime, spec, workerCommand, onError, onOutput } = options;
    this.#options = options;
    this.#workers = Array.from({ length: spec.workers }, (_, worker) => worker);
    this.#running = new Scope(runtime);
    this.completed = this.#completion.promise;
    this.completed.catch(() => {});
    this.#group = new WorkerGroup<LocalWorker, LocalWorkerListener>({
      runtime,
      command: { args: [workerCommand], ...toHeapOption(spec.memoryLimitMb) },
      createHandlers: (worker) => ({
        onFailure: (error) => this.#group.fail(worker, fromErrorData(error)),
        onError: (error) => onError(fromErrorData(error)),
        onMemoryLow: (problem) => {
          this.#warned.set(worker, problem);
          onError(memoryLowError(problem, null));
        },
      }),
      onOutput: (worker, stream, line) => {
        if (stream === "stderr" && isHeapFullLine(line)) this.#heapFull.add(worker);
        onOutput(stream, line);
      },
      toExitError: (worker, status) =>
        this.#heapFull.has(worker)
          ? heapFullError(this.#warned.get(worker) ?? null, spec.memoryLimitMb, null)
          : workerExitError(worker, spec.workers, status),
      onFailure: (_worker, error) => this.fail(error),
    });
  }

  /** Resolves when all workers have opened their components, or when the topology has ended before that. */
  async open(): Promise<void> {
    // If a worker fails, `completed` rejects.
    await Promise.race([this.#failOnError(this.#launch()), this.completed.catch(() => {})]);
  }

  /** The workers that `open` waits for, numbered from 1. */
  get absent(): number[] {
    return this.#workers.filter((worker) => this.#absent.has(worker)).map((worker) => worker + 1);
  }

  /**
   * Collects the counters and, if `results` is true, the published values, which can be large. A worker that is stuck
   * in a long `execute` is omitted after a timeout, and reported to `onError`.
   */
  async report(results: boolean, entriesMax = Number.POSITIVE_INFINITY): Promise<TopologyReport> {
    const { runtime, onError } = this.#options;
    const limitMs = results && this.#running.signal.aborted ? finalResultsMsMax : responseTimeoutMs;
    const responses = await this.#group.callAll((call) =>
      withTimeout<WorkerReport | null>(
        runtime.timers,
        stretchTimeout(runtime.timers, limitMs),
        call.report(results, entriesMax),
        () => null,
      ),
    );
    const silent = responses.flatMap((response, worker) => (response === null ? [worker + 1] : []));
    if (silent.length > 0) onError(workersTimeoutError(silent, stretchTimeout(runtime.timers, limitMs)));
    const reports = responses.filter((response) => response !== null);
    return mergeReports(reports, runtime.clock.monotonicMs() - this.#startedMs);
  }

  /** Fails the topology with an error from a worker, or from the user code that builds the topology in this process. */
  fail(error: StormLabError): void {
    if (this.#running.signal.aborted) this.lateFailure ??= error;
    this.#running.fail(error);
    this.#completion.reject(error);
  }

  /** Stops the workers gracefully, and kills any that do not exit in time. */
  async stop(): Promise<void> {
    await using group = this.#group;
    await this.#running.close();
    group.notifyAll.stop();
    const late = (await group.waitForExits(stretchTimeout(this.#options.runtime.timers, closeMsMax))).map(
      (worker) => worker + 1,
    );
    if (late.length === 0) return;
    this.#options.onError(
      closeTimeoutError({ en: `worker process ${late.join(" and ")}`, zh: `${late.join("、")} 号 worker 进程` }),
    );
  }

  async #launch(): Promise<void> {
    const { runtime, spec } = this.#options;
    const { signal } = this.#running;
    await this.#group.launch(this.#workers, (call, worker) => this.#markAbsent(worker, call.load({ ...spec, worker })));
    signal.throwIfAborted();
    const opened = await this.#group.callAll((call, worker) => this.#markAbsent(worker, call.open()));
    if (signal.aborted || opened.includes(false)) return;
    this.#startedMs = runtime.clock.monotonicMs();
    this.#group.notifyAll.start();
    if (this.#options.isUnbounded !== true) void this.#failOnError(this.#watchCompletion());
  }

  async #watchCompletion(): Promise<void> {
    const { signal } = this.#running;
    const { notifyAll } = this.#group;
    const completion = new Completion({ sendsLastTicks: true, onAckWait: this.#options.onAckWait });
    const wait = {
      what: "the end of the topology",
      intervalMs: completionPollMs,
      timeoutMs: Number.POSITIVE_INFINITY,
      signal,
    };
    await waitFor(this.#options.runtime, wait, async (waitedMs) => {
      const ending = completion.check(await this.#group.callAll((call) => call.getProgress()), waitedMs);
      if (ending === null || ending === "over") return ending;
      if ("tickAt" in ending) notifyAll.sendLastTicks(ending.tickAt);
      else notifyAll.releaseHeld(ending.keptAt);
      return null;
    });
    if (signal.aborted) return;
    this.#completion.resolve();
    await this.#running.close();
  }

  #markAbsent<T>(worker: number, response: Promise<T>): Promise<T> {
    this.#absent.add(worker);
    return response.finally(() => this.#absent.delete(worker));
  }

  /** Ignores calls that reject only because the topology has already ended. */
  #failOnError(work: Promise<void>): Promise<void> {
    return work.catch((thrown: unknown) => {
      if (!this.#running.signal.aborted) this.fail(toWorkerError(thrown));
    });
  }
}

function workerExitError(worker: number, workers: number, { code, signal }: ExitStatus): StormLabError {
  const how =
    signal === null
      ? { en: `with code ${code}`, zh: `退出码 ${code}` }
      : { en: `on signal ${signal}`, zh: `收到 ${signal}` };
  return workerDiedError({
    what: {
      en: `worker process ${worker + 1} of ${workers} exited ${how.en}`,
      zh: `第 ${worker + 1} 个 worker 进程（共 ${workers} 个）已退出：${how.zh}`,
    },
    why: {
      en: "the process was killed or ran out of memory, or the topology code called process.exit",
      zh: "进程被杀掉、内存耗尽，或 topology 代码调用了 process.exit",
    },
    hint: {
      en: "check the output above; on a cluster, the supervisor would restart the worker",
      zh: "请查看上方的输出；在集群上，supervisor 会重启该 worker",
    },
  });
}

const workersTimeoutError = defineError({
  code: "SL-WORKER-SILENT",
  meaning: {
    en: "A worker process in a local run did not report its counters in time, because a call to execute or nextTuple has not returned.",
    zh: "本地运行的 worker 进程没有及时报告计数：某个 execute 或 nextTuple 一直没有返回。",
  },
  hint: {
    en: "split long computations into steps, or await between the steps",
    zh: "把长时间的计算拆开，或在各部分之间 await",
  },
  exitCode: exitCodes.refused,
  describe: (workers: readonly number[], afterMs: number) => ({
    what: {
      en: `worker process ${workers.join(", ")} has not responded for ${afterMs / 1000} s, so its counts are not included`,
      zh: `worker 进程 ${workers.join(", ")} 已有 ${afterMs / 1000} 秒无响应，因此结果中不含其计数`,
    },
    why: {
      en: "a call to execute or nextTuple has not returned and is blocking the whole worker",
      zh: "某次 execute 或 nextTuple 调用一直未返回，阻塞了整个 worker",
    },
  }),
});
