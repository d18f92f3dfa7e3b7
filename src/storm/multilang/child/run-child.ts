/**
 * Runs one task of one component, from the handshake to the worker's end.
 * Everything that it says in a turn leaves in one write.
 */
import { getErrorMessage, type StormLabError } from "../../../platform/base/index.ts";
import { type ChildMessage, type Handshake, logLevels } from "../../../platform/wire/multilang/index.ts";
import { type Runtime, stretchTimeout, type Timer } from "../../../runtime/index.ts";
import { type ComponentFailure, Loop, type TaskEnvironment, type TaskMetrics } from "../../executor/index.ts";
import {
  type AnyComponent,
  isLastingError,
  keepIfLasting,
  lastingProblemCode,
  type Published,
  type StormTopology,
} from "../../topology/index.ts";
import { ChildBolt } from "./child-bolt.ts";
import { ChildContext, type KnownWorker, type TaskDirectories } from "./child-context.ts";
import type { ChildTuple } from "./child-outputs.ts";
import { ChildSpout } from "./child-spout.ts";
import type { ChildTask, TaskParts } from "./child-task.ts";
import { planFromHandshake } from "./handshake-plan.ts";
import { HeldTuples } from "./held-tuples.ts";
import type { Parent } from "./parent.ts";

export interface ChildOptions {
  readonly runtime: Runtime;
  /** The worker must have been greeted. */
  readonly parent: Parent;
  readonly handshake: Handshake;
  readonly component: AnyComponent;
  readonly directories: Omit<TaskDirectories, "pidDirectory">;
  readonly errors: ErrorFormatter;
  /** The topology that has made the component. It is needed where the component chooses its target tasks. */
  readonly topology?: StormTopology;
  /** Default: nothing is known. */
  readonly worker?: KnownWorker;
}

/** Turns a component's errors into texts for people. */
export interface ErrorFormatter {
  /** The error that ends the component. */
  toFatalError(failure: ComponentFailure): StormLabError;
  /** An error that the component gave to `reportError`. */
  toReportedError(failure: ComponentFailure): StormLabError;
  /** The text for the worker's log and Storm's UI. */
  format(error: StormLabError): string;
}

/** After this long a turn ends, so that new messages are read and answers written. */
const turnMsMax = 2;
/** How long `cleanup` and `close` may take when the worker has gone. */
const closeMsMax = 5000;
/** Storm's spout executor reads its acks at every fourth command, and the shortest of its timeouts is a second. */
const timerMs = 250;
const msPerSecond = 1000;
/** Storm's default for `topology.builtin.metrics.bucket.size.secs`. */
const bucketSecs = 60;

export class ComponentProcess {
  readonly #options: ChildOptions;
  readonly #loop: Loop;
  readonly #context: ChildContext;
  readonly #task: ChildTask;
  readonly #held = new HeldTuples((message) => this.#send(message));
  readonly #failed = Promise.withResolvers<StormLabError>();
  #turnStartMs = 0;
  /** True means that a message has left since the timer last ran. */
  #hasSent = false;
  #isReady = false;
  #isOver = false;

  constructor(options: ChildOptions) {
    const { runtime, parent, handshake, component, directories, topology = null, worker = {} } = options;
    this.#options = options;
    this.#loop = new Loop(runtime.timers, () => this.#runTurn());
    const plan = planFromHandshake(handshake, component.componentKind);
    const { context: handshakeContext, pidDir: pidDirectory } = handshake;
    this.#context = new ChildContext(
      plan,
      handshakeContext,
      { ...directories, ...worker, pidDirectory },
      {
        runtime,
        // The worker decides when it asks a spout for tuples.
        wakeUp: () => {},
        fail: (thrown) => this.#onThrown(thrown),
        reportError: (thrown) => this.#report(thrown),
        isBlocked: () => parent.isFull,
        // The process ends, and everything that it has started ends with it.
        addFailureCleanup: () => {},
      },
    );
    const parts: Omit<TaskParts, "component"> = {
      ...{ runtime, plan, handshakeContext, context: this.#context, loop: this.#loop },
      topology,
      workerTasks: worker.tasks ?? [],
      environment: this.#createEnvironment(),
      send: (message) => this.#send(message),
    };
    this.#task =
      component.componentKind === "spout"
        ? new ChildSpout({ ...parts, component })
        : new ChildBolt({ ...parts, component }, this.#held);
    // Heartbeats are answered from now on. Other messages wait until the component is ready.
    parent.handle({
      onMessage: (message) => {
        if (Array.isArray(message)) this.#task.outputs.onTaskIds(message as number[]);
        else this.#task.receive(message);
      },
      onDrain: () => this.#loop.wake(),
    });
  }

  /**
   * Resolves with the error that ends the component, which the worker then knows, or with null once
   * `ended` has settled.
   */
  async run(ended: Promise<unknown>): Promise<StormLabError | null> {
    const metrics = this.#startMetricsTimer();
    const timer = this.#options.runtime.timers.every(timerMs, () => this.#onTimer());
    this.#task.open().then(
      () => {
        this.#isReady = true;
        this.#loop.start();
      },
      (thrown: unknown) => this.#onThrown(thrown),
    );
    try {
      const error = await Promise.race([this.#failed.promise, ended.then(() => null)]);
      if (error === null) await this.#close();
      return error;
    } finally {
      metrics.cancel();
      timer.cancel();
      this.#isOver = true;
      this.#loop.stop();
    }
  }

  metrics(): TaskMetrics[] {
    return [this.#task.metrics()];
  }

  /** Returns what the component has published, by name. Throws errors of user code. */
  results(): Map<string, Published[]> {
    return new Map([...this.#context.results()].map(([name, value]) => [name, [value]]));
  }

  /** Ends the component, for instance with an error of code that it has left running. */
  fail(error: StormLabError): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const { parent, errors } = this.#options;
    parent.send({ command: "error", msg: errors.format(error) });
    parent.flush();
    this.#failed.resolve(error);
  }

  /** Passes a line that the component has printed to the worker. */
  print(msg: string): void {
    this.#send({ command: "log", msg, level: infoLevel });
  }

  #runTurn(): boolean {
    const { runtime, parent } = this.#options;
    this.#turnStartMs = runtime.clock.monotonicMs();
    let isMore = true;
    try {
      while (isMore && !this.#isOver && !parent.isFull) {
        isMore = this.#task.step();
        if (!this.#hasTime()) break;
      }
    } catch (thrown) {
      this.#onThrown(thrown);
    }
    parent.flush();
    return isMore && !this.#isOver && !parent.isFull;
  }

  /** Storm takes each message as a heartbeat, and by default writes none of the level trace into its log. */
  #onTimer(): void {
    this.#task.onTimer();
    if (this.#task.isBehind && !this.#hasSent && !this.#options.parent.isFull)
      this.#send({ command: "log", msg: "the component is busy", level: traceLevel });
    this.#hasSent = false;
  }

  #hasTime(): boolean {
    return this.#options.runtime.clock.monotonicMs() - this.#turnStartMs < turnMsMax;
  }

  #send(message: ChildMessage): void {
    this.#options.parent.send(message);
    this.#hasSent = true;
    if (this.#isReady) this.#loop.wake();
    else this.#options.parent.flush();
  }

  #onThrown(thrown: unknown): void {
    const { thisComponentId: componentId, thisTaskId: taskId } = this.#context;
    this.fail(this.#options.errors.toFatalError({ componentId, taskId, thrown }));
  }

  async #close(): Promise<void> {
    const { runtime } = this.#options;
    const { promise: tooLong, resolve: giveUp } = Promise.withResolvers<void>();
    const timer = runtime.timers.after(stretchTimeout(runtime.timers, closeMsMax), giveUp);
    const closed = this.#task.close().catch((thrown: unknown) => {
      runtime.log.warn(`a component failed while it was closed: ${getErrorMessage(thrown)}`);
    });
    await Promise.race([closed, tooLong]);
    timer.cancel();
  }

  /**
   * Metrics go to the worker's log. Storm's worker accepts a child's metric only under a registered name,
   * and dies of any other.
   */
  #startMetricsTimer(): Timer {
    const seconds = Number(this.#context.conf["topology.builtin.metrics.bucket.size.secs"] ?? bucketSecs);
    return this.#options.runtime.timers.every(seconds * msPerSecond, () => {
      const { counters, gauges } = this.#context.userMetrics();
      const numbers = { ...counters, ...gauges };
      if (Object.keys(numbers).length > 0) this.print(`metrics ${JSON.stringify(numbers)}`);
    });
  }

  #report(thrown: unknown): void {
    const { errors } = this.#options;
    const { thisComponentId: componentId, thisTaskId: taskId } = this.#context;
    void keepIfLasting(this.#context, componentId, thrown);
    const text = errors.format(errors.toReportedError({ componentId, taskId, thrown }));
    // Apache's workers pass on only a text, so it carries the code for the diagnosis.
    this.#send({ command: "error", msg: isLastingError(thrown) ? `${text}\n${lastingProblemCode}` : text });
  }

  #createEnvironment(): TaskEnvironment {
    const { runtime, parent, errors } = this.#options;
    let hasReportedTimeout = false;
    return {
      log: runtime.log,
      random: runtime.random,
      // Every tuple leaves as a message.
      remote: { send: () => {} },
      acks: {
        chooseLowHalf: (_hi, lo) => lo,
        start: () => {},
        ack: (tuple) => {
          this.#held.ack(tuple as ChildTuple);
          this.#loop.wake();
        },
        prepareRepeat: () => {},
        flush: () => {},
        fail: (tuple) => this.#held.fail(tuple as ChildTuple),
        resetTimeout: () => {
          if (!hasReportedTimeout) this.#send({ command: "log", msg: noResetTimeout, level: warnLevel });
          hasReportedTimeout = true;
        },
      },
      listener: {
        onFailure: () => {},
        onReportedError: ({ thrown }) => this.#report(thrown),
        onPressure: (_taskIds, isFull) => (isFull ? parent.pause() : parent.resume()),
      },
      nowMs: () => runtime.clock.monotonicMs(),
      wake: () => this.#loop.wake(),
      resume: (executor) => {
        if (this.#hasTime() && !this.#isOver && !parent.isFull) executor.step(1);
        this.#loop.wake();
      },
      wakeAfter: (delayMs) => this.#loop.wakeAfter(delayMs),
      fail: (failure) => this.fail(errors.toFatalError(failure)),
    };
  }
}

const noResetTimeout =
  "resetTimeout does nothing here, because Storm's multilang protocol does not support it; raise topology.message.timeout.secs";
const traceLevel = logLevels.indexOf("trace");
const infoLevel = logLevels.indexOf("info");
const warnLevel = logLevels.indexOf("warn");
