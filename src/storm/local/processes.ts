/** Runs a topology in several worker processes on this machine, connected by ZeroMQ: `storm-lab local --workers N`. */
import {
  defineError,
  exitCodes,
  fromErrorData,
  type StormLabError,
  workerDiedError,
} from "../../platform/base/index.ts";
import type { Child, Runtime, Timer } from "../../runtime/index.ts";
import {
  heapFullError,
  isHeapFullLine,
  type MemoryProblem,
  memoryLowError,
  mergeReports,
  type TopologyReport,
  toHeapOption,
  type WorkerReport,
} from "../worker/index.ts";
import { closeMsMax, closeTimeoutError } from "./closing.ts";
import { Completion } from "./completion.ts";
import type { FromWorker, ToWorker, WorkerSpec } from "./messages.ts";

export interface ProcessesOptions {
  readonly runtime: Runtime;
  /** The storm-lab command that runs a worker. */
  readonly workerCommand: string;
  readonly order: Omit<WorkerSpec, "worker">;
  readonly onError: (error: StormLabError) => void;
  /** Gets the lines that user code prints. */
  readonly onOutput: (stream: "stdout" | "stderr", line: string) => void;
}

const completionPollMs = 20;
/** A worker has this long to report its counters and results; a healthy one needs milliseconds. */
const responseTimeoutMs = 5000;
/** A worker that has finished is only late because its results are large. */
const finalResultsMsMax = 90_000;

export class ProcessesTopology {
  /** See `InProcessTopology.completed`. */
  readonly completed: Promise<void>;
  /** See `InProcessTopology.lateFailure`. */
  lateFailure: StormLabError | null = null;
  readonly #options: ProcessesOptions;
  readonly #children: Child[] = [];
  /** The numbers of the running workers, from 1. */
  readonly #alive = new Set<number>();
  readonly #settle: { resolve: () => void; reject: (error: StormLabError) => void };
  readonly #waiting = new Map<string, PromiseWithResolvers<FromWorker[]>>();
  readonly #responses = new Map<string, FromWorker[]>();
  /** The last warning of each worker, and the workers whose heap V8 has found full. */
  readonly #warned = new Map<number, MemoryProblem>();
  readonly #heapFull = new Set<number>();
  #poll: Timer | null = null;
  #startedMs = 0;
  #round = 0;
  #stopping = false;
  #over = false;
  #spawned: Promise<void> = Promise.resolve();

  constructor(options: ProcessesOptions) {
    this.#options = options;
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.completed = promise;
    this.#settle = { resolve, reject };
    promise.catch(() => {});
  }

  /** Resolves when all workers have opened their components, or when the topology has ended before that. */
  async open(): Promise<void> {
    // If a worker fails after that, `completed` rejects.
    await Promise.race([this.#launch(), this.completed.catch(() => {})]);
  }

  /** The workers that `open` waits for, numbered from 1. */
  get absent(): number[] {
    const [waitedFor] = this.#waiting.keys();
    return waitedFor === undefined ? [] : this.#listUnresponsive(waitedFor);
  }

  /**
   * With `results`, the answer is as large as the topology makes it; otherwise it has only counters. A worker that is busy in one long
   * `execute` is left out after a while, and `onError` hears of it.
   */
  async report(results: boolean, entriesMax = Number.POSITIVE_INFINITY): Promise<TopologyReport> {
    const pending = this.#request("report", (round) => ({ type: "ask-report", round, results, entriesMax }));
    const round = this.#round;
    const limitMs = results && this.#over ? finalResultsMsMax : responseTimeoutMs;
    const timer = this.#options.runtime.timers.after(limitMs, () => this.#resolvePartially(`report ${round}`, limitMs));
    const answers = await pending.finally(() => timer.cancel());
    const reports = answers.flatMap((answer): WorkerReport[] => (answer.type === "report" ? [answer.report] : []));
    return mergeReports(reports, this.#options.runtime.clock.monotonicMs() - this.#startedMs);
  }

  /** Ends the topology with an error of user code in this process, which only builds the topology. */
  fail(error: StormLabError): void {
    this.#end(error);
  }

  /** Stops in good order. Kills a worker that does not end in time. */
  async stop(): Promise<void> {
    this.#stopping = true;
    this.#over = true;
    this.#poll?.cancel();
    await this.#spawned.catch(() => {});
    this.#broadcast({ type: "stop" });
    const killer = this.#options.runtime.timers.after(closeMsMax, () => {
      this.#options.onError(
        closeTimeoutError({
          en: `worker process ${[...this.#alive].join(" and ")}`,
          zh: `${[...this.#alive].join("、")} 号 worker 进程`,
        }),
      );
      for (const child of this.#children) child.signal("SIGKILL");
    });
    await Promise.all(this.#children.map((child) => child.exited));
    killer.cancel();
  }

  async #launch(): Promise<void> {
    const listening = this.#awaitAll("listening");
    this.#spawned = this.#spawn();
    await this.#spawned;
    const addresses = (await listening).map((answer) => (answer.type === "listening" ? answer.address : ""));
    const opened = this.#awaitAll("opened");
    this.#broadcast({ type: "connect", addresses });
    await opened;
    this.#startedMs = this.#options.runtime.clock.monotonicMs();
    this.#broadcast({ type: "start" });
    this.#watchCompletion();
  }

  async #spawn(): Promise<void> {
    const { runtime, order, workerCommand, onOutput } = this.#options;
    for (let worker = 0; worker < order.workers && !this.#stopping; worker++) {
      const child = await runtime.processes.spawn({
        program: "storm-lab",
        args: [workerCommand],
        channel: true,
        output: "pipe",
        ...toHeapOption(order.memoryLimitMb),
      });
      this.#children.push(child);
      this.#alive.add(worker + 1);
      child.onOutput((stream, line) => {
        if (stream === "stderr" && isHeapFullLine(line)) this.#heapFull.add(worker);
        onOutput(stream, line);
      });
      child.onMessage((message) => this.#onMessage(worker, message as FromWorker));
      child.exited.then(({ code, signal }) => this.#onExit(worker, code, signal)).catch(() => {});
      child.send({ type: "load", order: { ...order, worker } } satisfies ToWorker);
    }
  }

  #watchCompletion(): void {
    const completion = new Completion({ sendsLastTicks: true });
    let asking = false;
    this.#poll = this.#options.runtime.timers.every(completionPollMs, () => {
      if (asking) return;
      asking = true;
      this.#request("progress", (round) => ({ type: "ask-progress", round }))
        .then((answers) => {
          asking = false;
          const progress = answers.flatMap((answer) => (answer.type === "progress" ? [answer.progress] : []));
          const ending = completion.check(progress);
          if (ending === null) return;
          if (ending !== "over") {
            if ("tickAt" in ending) this.#broadcast({ type: "last-ticks", depth: ending.tickAt });
            else this.#broadcast({ type: "let-go", depth: ending.keptAt });
            return;
          }
          this.#poll?.cancel();
          this.#over = true;
          this.#settle.resolve();
        })
        .catch(() => {});
    });
  }

  #request(type: "progress" | "report", question: (round: number) => ToWorker): Promise<FromWorker[]> {
    const round = ++this.#round;
    const answers = this.#awaitAll(`${type} ${round}`);
    this.#broadcast(question(round));
    return answers;
  }

  /** Returns one message of this kind from each worker, sorted by their numbers. */
  #awaitAll(kind: string): Promise<FromWorker[]> {
    const waiting = Promise.withResolvers<FromWorker[]>();
    this.#responses.set(kind, []);
    this.#waiting.set(kind, waiting);
    return waiting.promise;
  }

  #resolvePartially(kind: string, afterMs: number): void {
    const answers = this.#responses.get(kind) ?? [];
    this.#options.onError(workersTimeoutError(this.#listUnresponsive(kind), afterMs));
    this.#waiting.get(kind)?.resolve(answers);
    this.#waiting.delete(kind);
    this.#responses.delete(kind);
  }

  /** The workers that have not sent this message, numbered from 1. */
  #listUnresponsive(kind: string): number[] {
    const answers = this.#responses.get(kind) ?? [];
    return this.#children.flatMap((_, worker) => (answers[worker] === undefined ? [worker + 1] : []));
  }

  #onMessage(worker: number, message: FromWorker): void {
    if (message.type === "failed") this.#end(fromErrorData(message.error));
    if (message.type === "reported") this.#options.onError(fromErrorData(message.error));
    if (message.type === "memory-low") {
      this.#warned.set(worker, message.problem);
      this.#options.onError(memoryLowError(message.problem, null));
    }
    const kind = "round" in message ? `${message.type} ${message.round}` : message.type;
    const answers = this.#responses.get(kind);
    if (answers === undefined) return;
    answers[worker] = message;
    if (answers.filter((answer) => answer !== undefined).length < this.#options.order.workers) return;
    this.#waiting.get(kind)?.resolve(answers);
    this.#waiting.delete(kind);
    this.#responses.delete(kind);
  }

  #onExit(worker: number, code: number | null, signal: string | null): void {
    this.#alive.delete(worker + 1);
    if (this.#stopping) return;
    if (this.#heapFull.has(worker)) {
      this.#end(heapFullError(this.#warned.get(worker) ?? null, this.#options.order.memoryLimitMb, null));
      return;
    }
    const how =
      signal === null
        ? { en: `with exit code ${code}`, zh: `退出码 ${code}` }
        : { en: `by ${signal}`, zh: `收到 ${signal}` };
    this.#end(
      workerDiedError({
        what: {
          en: `worker process ${worker + 1} of ${this.#options.order.workers} ended ${how.en}`,
          zh: `第 ${worker + 1} 个 worker 进程（共 ${this.#options.order.workers} 个）结束了：${how.zh}`,
        },
        why: {
          en: "it was killed, ran out of memory, or the topology's code called process.exit",
          zh: "它被杀掉了、内存不够了，或者 topology 的代码调用了 process.exit",
        },
        hint: {
          en: "read its output above; on a cluster, the supervisor starts it again",
          zh: "查看上面它的输出；在集群上，supervisor 会重新启动它",
        },
      }),
    );
  }

  #end(error: StormLabError): void {
    this.#poll?.cancel();
    if (this.#over) this.lateFailure ??= error;
    this.#over = true;
    this.#settle.reject(error);
    // A caller that waits for a report would otherwise wait for the failed worker.
    for (const [kind, { reject }] of this.#waiting) if (kind.startsWith("report ")) reject(error);
  }

  #broadcast(message: ToWorker): void {
    for (const child of this.#children) child.send(message);
  }
}

const workersTimeoutError = defineError({
  code: "SL-WORKER-SILENT",
  meaning: {
    en: "A worker process of a local run did not report its counters in time: an execute or nextTuple does not return.",
    zh: "本地运行的 worker 进程没有及时报告计数：某个 execute 或 nextTuple 一直没有返回。",
  },
  hint: {
    en: "split long computations, or await between their parts",
    zh: "把长时间的计算拆开，或在各部分之间 await",
  },
  exitCode: exitCodes.refused,
  describe: (workers: readonly number[], afterMs: number) => ({
    what: {
      en: `worker process ${workers.join(", ")} has not answered for ${afterMs / 1000} s, so its counts are missing here`,
      zh: `worker 进程 ${workers.join(", ")} 已有 ${afterMs / 1000} 秒没有应答，所以这里缺少它的计数`,
    },
    why: {
      en: "an execute or nextTuple does not return, and blocks its whole worker",
      zh: "有一个 execute 或 nextTuple 不返回，阻塞了整个 worker",
    },
  }),
});
