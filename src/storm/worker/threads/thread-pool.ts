/** The further threads of a worker, as its first thread sees them: it starts them, hears them, asks them and ends them. */
import { fromErrorData, type StormLabError } from "../../../platform/base/index.ts";
import { type Runtime, type Thread, withTimeout } from "../../../runtime/index.ts";
import type { DebugSink } from "../../executor/index.ts";
import type { TransactionalState } from "../../topology/index.ts";
import type { Hang } from "../hangs.ts";
import type { ThreadMemory } from "../memory-watch.ts";
import { threadEndedError, threadTimeoutError } from "./errors.ts";
import {
  type FromThread,
  type ThreadResponse,
  type ThreadSpec,
  type ToThread,
  thrownFromData,
  thrownToData,
} from "./messages.ts";

export interface PoolOptions {
  readonly runtime: Runtime;
  readonly heapMbMax: number;
  readonly transactional: TransactionalState;
  readonly sightings: DebugSink | undefined;
  /** A thread's error that no task is to blame for comes with the thread's first task. */
  onFailure(taskId: number, thrown: unknown): void;
  onReportedError(taskId: number, thrown: unknown): void;
  onProblem(error: StormLabError): void;
  onHang(hang: Hang): void;
}

/** What is known of a thread before it starts. */
export interface ThreadPlan {
  readonly order: ThreadSpec;
  readonly componentIds: readonly string[];
  /** Stands in until the thread has answered. */
  readonly response: ThreadResponse;
}

interface Member {
  readonly plan: ThreadPlan;
  readonly thread: Thread;
  /** The stages that it has passed. */
  readonly passed: Set<FromThread["type"]>;
  response: ThreadResponse;
  round: number;
  /** The last answer about its memory. */
  measured: { readonly round: number; readonly memory: readonly ThreadMemory[] } | null;
  owesProgress: boolean;
  isStuck: boolean;
  isGone: boolean;
}

/** A thread answers within milliseconds, unless it is in a long call. The parent of a local worker process waits a little longer. */
const responseTimeoutMs = 4000;
/** A thread that rests is only late because its results are large. */
const resultsMsMax = 60_000;
/** A thread needs seconds to collect the garbage of a large heap. */
const memoryMsMax = 15_000;

export class ThreadPool {
  /** Storm's name for the executor whose line is being written. */
  speaker: string | null = null;
  /** The first variable that one of the user's modules keeps outside its classes. */
  variable: string | null = null;
  /** The first call in the user's modules that works only in the first thread. */
  mainThreadCall: string | null = null;
  readonly #options: PoolOptions;
  readonly #members: readonly Member[];
  /** Each function is called after every message, and removes itself. */
  readonly #waiting = new Set<() => void>();
  #round = 0;
  #isFailed = false;
  #isKilled = false;

  constructor(options: PoolOptions, plans: readonly ThreadPlan[]) {
    this.#options = options;
    this.#members = plans.map((plan) => this.#start(plan));
  }

  /** The latest answer of each thread. */
  get responses(): ThreadResponse[] {
    return this.#members.map(({ response }) => response);
  }

  /** Resolves when every thread has passed this stage. False: one has failed, or all were ended. */
  async waitForPhase(phase: "loaded" | "opened"): Promise<boolean> {
    await this.#waitUntil(({ passed }) => passed.has(phase) || this.#isFailed);
    return !this.#isFailed && !this.#isKilled;
  }

  broadcast(message: ToThread): void {
    for (const { thread } of this.#members) thread.send(message);
  }

  /** Asks all threads for their progress. False: some have not answered the previous question yet. */
  requestProgress(): boolean {
    if (this.#members.some(({ owesProgress }) => owesProgress)) return false;
    for (const member of this.#members) member.owesProgress = true;
    this.broadcast({ type: "ask-progress" });
    return true;
  }

  /** A thread that does not answer keeps its earlier answer. `entriesMax` is null when the published values are not wanted. */
  async gather(entriesMax: number | null): Promise<void> {
    const round = ++this.#round;
    const polled = this.#members.filter(({ isStuck }) => !isStuck);
    for (const { thread } of polled) thread.send({ type: "ask", round, entriesMax });
    const isDone = (member: Member) => member.round >= round || !polled.includes(member) || this.#isFailed;
    const limitMs = polled.every(({ response }) => response.progress.quiet) ? resultsMsMax : responseTimeoutMs;
    await withTimeout(this.#options.runtime.timers, limitMs, this.#waitUntil(isDone), () => {
      const silent = polled.filter((member) => !isDone(member)).flatMap(({ plan }) => plan.componentIds);
      if (entriesMax !== null) this.#options.onProblem(threadTimeoutError(silent, limitMs));
    });
  }

  /** Returns the memory of the threads that answer in time. */
  async gatherMemory(collectsGarbage: boolean): Promise<ThreadMemory[]> {
    const round = ++this.#round;
    const polled = this.#members.filter(({ isStuck, passed }) => !isStuck && passed.has("loaded"));
    for (const { thread } of polled) thread.send({ type: "ask-memory", round, collectsGarbage } satisfies ToThread);
    const isDone = (member: Member) => (member.measured?.round ?? 0) >= round || !polled.includes(member);
    await withTimeout(this.#options.runtime.timers, memoryMsMax, this.#waitUntil(isDone), () => {});
    return polled.flatMap(({ measured }) => (measured?.round === round ? measured.memory : []));
  }

  /** Lets the threads close their components, then ends them. A thread that is stuck in a call is ended at once. */
  async stop(): Promise<void> {
    const closing = this.#members.filter(({ isStuck }) => !isStuck);
    this.broadcast({ type: "stop" });
    await this.#waitUntil((member) => member.passed.has("stopped") || !closing.includes(member));
    this.kill();
  }

  kill(): void {
    this.#isKilled = true;
    for (const { thread } of this.#members) thread.kill();
    for (const check of this.#waiting) check();
  }

  #start(plan: ThreadPlan): Member {
    const { runtime, heapMbMax } = this.#options;
    const thread = runtime.threads.start({ name: `executors-${plan.order.thread}`, heapMbMax });
    const member: Member = {
      plan,
      thread,
      passed: new Set(),
      response: plan.response,
      round: 0,
      measured: null,
      owesProgress: false,
      isStuck: false,
      isGone: false,
    };
    thread.onMessage((message) => {
      if (!this.#isKilled) this.#onMessage(member, message as FromThread);
      for (const check of this.#waiting) check();
    });
    void thread.exited.then((end) => {
      member.isGone = true;
      if (!this.#isKilled) this.#fail(member, null, threadEndedError(plan.componentIds, end, heapMbMax));
      for (const check of this.#waiting) check();
    });
    thread.send({ type: "load", order: plan.order } satisfies ToThread);
    return member;
  }

  #onMessage(member: Member, message: FromThread): void {
    const options = this.#options;
    member.passed.add(message.type);
    switch (message.type) {
      case "loaded":
        this.variable ??= message.variable;
        this.mainThreadCall ??= message.call;
        break;
      case "stuck":
      case "unstuck":
        member.isStuck = message.type === "stuck";
        break;
      case "progress":
        member.response = { ...member.response, progress: message.progress };
        member.owesProgress = false;
        break;
      case "answer": {
        const { tasks } = message.response.report;
        const { report, readMs } = message.results ? message.response : member.response;
        member.response = { ...message.response, report: { ...report, tasks }, readMs };
        member.round = message.round;
        break;
      }
      case "memory":
        member.measured = message;
        break;
      case "failed":
        this.#fail(member, message.taskId, thrownFromData(message.thrown));
        break;
      case "reported":
        options.onReportedError(message.taskId ?? 0, thrownFromData(message.thrown));
        break;
      case "problem":
        options.onProblem(fromErrorData(message.error));
        break;
      case "hung":
        options.onHang(message.hang);
        break;
      case "said":
        this.speaker = message.speaker;
        if (message.to === "stdout" || message.to === "stderr") options.runtime.threads.print(message.to, message.line);
        else options.runtime.log.write(message.to, message.line);
        this.speaker = null;
        break;
      case "event":
        options.sightings?.event(message.line);
        break;
      case "step":
        options.sightings?.step(message.step);
        break;
      case "call":
        this.#call(member, message);
        break;
      case "opened":
      case "stopped":
        // `passed` has recorded it.
        break;
      default:
        message satisfies never;
    }
  }

  #call({ thread }: Member, { call, method, args }: Extract<FromThread, { type: "call" }>): void {
    const { transactional } = this.#options;
    (Reflect.apply(transactional[method], transactional, args) as Promise<unknown>).then(
      (value) => thread.send({ type: "returned", call, value } satisfies ToThread),
      (thrown: unknown) => thread.send({ type: "returned", call, thrown: thrownToData(thrown) } satisfies ToThread),
    );
  }

  #fail({ plan }: Member, taskId: number | null, thrown: unknown): void {
    if (this.#isFailed) return;
    this.#isFailed = true;
    this.#options.onFailure(taskId ?? plan.response.facts.tasks[0] ?? 0, thrown);
  }

  #waitUntil(isDone: (member: Member) => boolean): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const check = (): void => {
      if (!this.#isKilled && !this.#members.every((member) => member.isGone || isDone(member))) return;
      this.#waiting.delete(check);
      resolve();
    };
    this.#waiting.add(check);
    check();
    return promise;
  }
}
