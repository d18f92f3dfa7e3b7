/** One run on Java's workers: starts them, carries their tuples, kills and restarts them, and records their events. */
import { findMax } from "../../../platform/base/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import { formatJavaException, mainFailed, readJavaException } from "../../../storm/java/program/index.ts";
import type { Fault, RunRecord, Scenario, TaskEvent } from "../runner.ts";
import { workerLateError } from "./errors.ts";
import type { JavaProcess } from "./java-process.ts";
import type { Command, Message, StartCommand, TaskStatus, WorkerStatus } from "./messages.ts";
import { chooseNextStep } from "./next-step.ts";

export interface JavaRunOptions {
  readonly runtime: Runtime;
  /** The topology's name. */
  readonly name: string;
  /** The ids of the user's spouts. */
  readonly spouts: readonly string[];
  readonly messageTimeoutMs: number;
  /** True: an earlier run has shown that the spouts emit without a pause. */
  readonly hasSteadySpouts: boolean;
  /** Returns a Java that waits for its `StartCommand`. */
  readonly takeProcess: () => Promise<JavaProcess>;
  /** Returns the error for a Java that has ended by itself, or for the exception of a task. */
  readonly explainFailure: (code: number | null, errors: string) => Error;
}

interface Slot {
  java: JavaProcess | null;
  isReady: boolean;
  /** The tuples that wait for the worker's start. */
  inbox: string[];
  /** The answer to the last probe. Null: it has not come yet. */
  status: WorkerStatus | null;
}

const probeMs = 20;
/** Java may need long on a busy machine. */
const startMsMax = 180_000;
/** The runner gives up when the workers have run for this time, besides the timeouts of their tuples. */
const runMsMax = 120_000;
/** The time for `cleanup` and `close` of all tasks. */
const closeMsMax = 15_000;
/** A topology that emits or prints without end must not fill the memory. */
const recordMax = { events: 500_000, characters: 256_000_000 } as const;
/** The runner gives up after so many exceptions, timeouts, or fails of one message. Faults and a bolt's own fails allow more. */
const attemptsMax = 3;
/** A recovery needs a few. After a kill during a commit, the default store of Storm 2.8.3 fails that commit again without end. */
const checkpointFailsMax = 50;

export class JavaRun {
  /** True: a spout has emitted after a silence. */
  hasPaused = false;
  readonly #options: JavaRunOptions;
  readonly #scenario: Scenario;
  readonly #slots: Slot[];
  readonly #faults: (Fault | null)[];
  readonly #events: TaskEvent[] = [];
  readonly #fails = new Map<string, number>();
  readonly #limited = new Set<number>();
  readonly #spouts = new Set<number>();
  readonly #restarts: Promise<void>[] = [];
  #tasks: RunRecord["tasks"] = [];
  #sent: Command[] = [];
  /** Returns the first error. */
  #failure: (() => unknown) | null = null;
  #counts = { characters: 0, expiries: 0, exceptions: 0, fails: 0, checkpointFails: 0 };
  #hasExpiredHeld = false;
  #hasBoltFailed = false;
  #isOver = false;
  /** When a worker last began or finished its start. */
  #startedMs = 0;
  #spoutActiveMs = 0;

  constructor(options: JavaRunOptions, scenario: Scenario) {
    this.#options = options;
    this.#scenario = scenario;
    this.#faults = [...scenario.faults];
    const workers = 1 + findMax(Object.values(scenario.placement).flat(), 0);
    this.#slots = Array.from({ length: workers }, () => ({ java: null, isReady: false, inbox: [], status: null }));
  }

  /** No worker is left when it settles. Rejects with the signal's reason, with SL-JAR-FAILED and with SL-CHECK-JAVA. */
  async run(signal: AbortSignal): Promise<RunRecord> {
    try {
      for (const worker of this.#slots.keys()) this.#restart(worker);
      const ending = await this.#watch(signal);
      this.#isOver = true;
      await this.#close(signal);
      const limitedSpouts = new Set(
        this.#tasks.filter(({ id }) => this.#limited.has(id)).map((task) => task.component),
      );
      return { tasks: this.#tasks, events: this.#events, ending, limitedSpouts: [...limitedSpouts], stored: {} };
    } finally {
      this.#isOver = true;
      await Promise.all(this.#restarts);
      await Promise.all(this.#slots.flatMap((slot) => slot.java?.kill() ?? []));
    }
  }

  async #watch(signal: AbortSignal): Promise<RunRecord["ending"]> {
    const { messageTimeoutMs, hasSteadySpouts } = this.#options;
    let [activity, activeMs, wasIdle] = ["", this.#now(), false];
    for (;;) {
      const statuses = await this.#probe(signal);
      const [nowMs, isStarting] = [this.#now(), this.#slots.some(({ isReady }) => !isReady)];
      if (isStarting && nowMs - this.#startedMs > startMsMax) throw workerLateError(startMsMax);
      if (isStarting) [wasIdle, activity] = [false, ""];
      else if (this.#isExhausted()) return "unfinished";
      if (statuses === null) continue;
      const current = statuses.map((status) => status.activity).join();
      if (current !== activity) [activity, activeMs, wasIdle] = [current, nowMs, false];
      // A tuple may have passed between two workers' answers. Then the next round differs.
      const isIdle = statuses.every((status) => status.isIdle);
      const isCertain = isIdle && wasIdle;
      wasIdle = isIdle;
      if (!isCertain) continue;
      const tasks = statuses.flatMap((status) => status.tasks);
      const step = chooseNextStep({
        ...{ tasks, messageTimeoutMs, hasSteadySpouts, sent: this.#sent, hasExpiredHeld: this.#hasExpiredHeld },
        hasFaults: this.#scenario.faults.length > 0,
        silentMs: nowMs - this.#spoutActiveMs,
        idleMs: nowMs - activeMs,
      });
      if (step === "complete" || step === "unfinished") return step;
      if (step === "wait") continue;
      if (step === "expire" && ++this.#counts.expiries > attemptsMax + this.#faults.length) return "unfinished";
      this.#hasExpiredHeld = step === "expire" && tasks.some(({ isSpout, held }) => !isSpout && held > 0);
      this.#sent.push(step);
      this.#broadcast(step);
      // The next answers belong to a probe from before this command.
      wasIdle = false;
    }
  }

  #isExhausted(): boolean {
    const { characters, exceptions, fails, expiries } = this.#counts;
    if (this.#counts.checkpointFails >= checkpointFailsMax) return true;
    const limitMs = runMsMax + (expiries + 1) * this.#options.messageTimeoutMs;
    const isFull = characters > recordMax.characters || this.#events.length > recordMax.events;
    const failsMax = attemptsMax * (this.#hasBoltFailed ? 2 : 1) + this.#faults.length;
    return isFull || exceptions >= attemptsMax || fails >= failsMax || this.#now() - this.#startedMs > limitMs;
  }

  /** Returns the answers of all workers to the last probe, and sends the next one. Null: some are missing. */
  async #probe(signal: AbortSignal): Promise<WorkerStatus[] | null> {
    await pause(this.#options.runtime.timers, probeMs, signal);
    signal.throwIfAborted();
    if (this.#failure !== null) throw this.#failure();
    const statuses = this.#slots.flatMap(({ status }) => status ?? []);
    if (statuses.length < this.#slots.length) return null;
    for (const slot of this.#slots) slot.status = null;
    this.#broadcast("probe");
    return statuses;
  }

  async #close(signal: AbortSignal): Promise<void> {
    this.#broadcast("close");
    const isClosed = (tasks: readonly TaskStatus[]) => tasks.every((task) => task.isClosed || task.isBlocked);
    for (const endMs = this.#now() + closeMsMax; this.#now() < endMs && this.#slots.every(({ isReady }) => isReady); )
      if ((await this.#probe(signal))?.every(({ tasks }) => isClosed(tasks)) === true) return;
  }

  #broadcast(command: Command): void {
    for (const { java, isReady } of this.#slots) if (isReady) java?.send(command);
  }

  /** Kills the worker if it runs, and starts a new one. */
  #restart(worker: number): void {
    const slot = this.#slots[worker] as Slot;
    const old = slot.java;
    if (old !== null)
      for (const { id } of this.#tasks.filter((task) => task.worker === worker))
        this.#events.push({ task: id, kind: "death" });
    Object.assign(slot, { java: null, isReady: false, status: null });
    this.#startedMs = this.#now();
    const restart = async () => {
      await old?.kill();
      if (this.#isOver) return;
      const java = await this.#options.takeProcess();
      slot.java = java;
      java.onMessage = (message, characters) => this.#handle(worker, slot, message, characters);
      void java.exited.then((code) => {
        if (slot.java === java) this.#fail(() => this.#options.explainFailure(code, java.errors.text));
      });
      const { placement, input, tuplesMax } = this.#scenario;
      const [name, workers, faults] = [this.#options.name, this.#slots.length, this.#faults];
      java.send(JSON.stringify({ name, worker, workers, placement, input, tuplesMax, faults } satisfies StartCommand));
    };
    this.#restarts.push(restart().catch((error: unknown) => this.#fail(() => error)));
  }

  #handle(worker: number, slot: Slot, message: Message, characters: number): void {
    if (message.type === "event") this.#record(message.event, characters);
    else if (message.type === "tuple") this.#deliver(message.worker, `tuple ${message.task} ${message.base64}`);
    else if (message.type === "pause") this.#broadcast("tick");
    else if (message.type === "checkpoint-fail") this.#counts.checkpointFails++;
    else if (message.type === "struck") this.#faults[message.fault] = null;
    else if (message.type === "dying") this.#handleDeath(worker, message);
    else if (message.type === "status") {
      slot.status = message;
      for (const { id, isLimited, hasPaused } of message.tasks) {
        if (isLimited) this.#limited.add(id);
        if (hasPaused) this.hasPaused = true;
      }
    } else if (message.type === "ready") {
      this.#tasks = message.tasks;
      for (const { id, component } of message.tasks) if (this.#options.spouts.includes(component)) this.#spouts.add(id);
      slot.isReady = true;
      this.#startedMs = this.#now();
      for (const line of [...slot.inbox.splice(0), "probe"]) slot.java?.send(line);
    }
  }

  #deliver(worker: number, line: string): void {
    const slot = this.#slots[worker] as Slot;
    if (slot.isReady) slot.java?.send(line);
    else slot.inbox.push(line);
  }

  #record(event: TaskEvent, characters: number): void {
    this.#counts.characters += characters;
    if (this.#counts.characters > 2 * recordMax.characters) return;
    this.#events.push(event);
    if (event.kind === "fail") this.#hasBoltFailed = true;
    if (event.kind === "spout-fail") {
      const key = `${event.task} ${event.messageId}`;
      this.#fails.set(key, (this.#fails.get(key) ?? 0) + 1);
      this.#counts.fails = Math.max(this.#counts.fails, this.#fails.get(key) ?? 0);
    }
    if (!this.#spouts.has(event.task) || event.kind === "print") return;
    this.#spoutActiveMs = this.#now();
    if (event.kind === "emit") this.#sent = [];
  }

  #handleDeath(worker: number, cause: Extract<Message, { type: "dying" }>): void {
    if ("fault" in cause) {
      const isRebalance = this.#faults[cause.fault]?.kind === "rebalance";
      this.#faults[cause.fault] = null;
      for (const [each, slot] of this.#slots.entries()) {
        if (isRebalance) slot.inbox = [];
        if (each === worker || (isRebalance && slot.isReady)) this.#restart(each);
      }
    } else if (this.#faults.includes(null)) {
      const exception = readJavaException(cause.trace).at(-1);
      const text = exception === undefined ? (cause.trace.split(/\r?\n/)[0] ?? "") : formatJavaException(exception);
      this.#events.push({ task: cause.task, kind: "error", text });
      this.#counts.exceptions++;
      this.#restart(worker);
    } else this.#fail(() => this.#options.explainFailure(1, `${mainFailed}${cause.trace}`));
  }

  #fail(explain: () => unknown): void {
    if (!this.#isOver) this.#failure ??= explain;
  }

  #now(): number {
    return this.#options.runtime.clock.monotonicMs();
  }
}
