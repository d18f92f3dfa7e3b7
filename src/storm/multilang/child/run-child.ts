/** Runs one task from the handshake until the worker exits. All messages of a turn are sent in one write. */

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
  /** The connection to the worker. The handshake must be complete. */
  readonly parent: Parent;
  readonly handshake: Handshake;
  readonly component: AnyComponent;
  readonly directories: Omit<TaskDirectories, "pidDirectory">;
  readonly errors: ErrorFormatter;
  /** The topology that contains the component. Required if the component chooses its own target tasks. */
  readonly topology?: StormTopology;
  /** Worker details that are not in the handshake. Default: none. */
  readonly worker?: KnownWorker;
}

/** Formats a component's errors for the user. */
export interface ErrorFormatter {
  /** The error that ends the component. */
  toFatalError(failure: ComponentFailure): StormLabError;
  /** An error that the component gave to `reportError`. */
  toReportedError(failure: ComponentFailure): StormLabError;
  /** The text for the worker's log and Storm's UI. */
  format(error: StormLabError): string;
}

/** The maximum duration of a turn, after which messages are read and written. */
const turnMsMax = 2;
/** How long `cleanup` and `close` may take when the worker has exited. */
const closeMsMax = 5000;
/**
 * The timer interval: a quarter of Storm's shortest timeout (1 s), because Storm's spout executor reads acks only on
 * every fourth command.
 */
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
  /** True if a message was sent since the timer last ran. */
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
        // A no-op, because the worker decides when to poll the spout.
        wakeUp: () => {},
        fail: (thrown) => this.#onThrown(thrown),
        reportError: (thrown) => this.#report(thrown),
        isBlocked: () => parent.isFull,
        // No cleanup is needed, because the whole process exits on a failure.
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

  /** Resolves with the component's fatal error after reporting it to the worker, or with null once `ended` settles. */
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

  /** Fails the component, for example with an uncaught error from its background work. */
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

  /**
   * Sends trace-level log messages as heartbeats: Storm accepts any message as one, and does not log these by default.
   */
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
      runtime.log.warn(`a component failed while closing: ${getErrorMessage(thrown)}`);
    });
    await Promise.race([closed, tooLong]);
    timer.cancel();
  }

  /**
   * Metrics are sent as log messages, because Storm's worker crashes on a subprocess metric with an unregistered name.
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
    // Apache's workers forward only the text, so include the error code that the health check needs.
    this.#send({ command: "error", msg: isLastingError(thrown) ? `${text}\n${lastingProblemCode}` : text });
  }

  #createEnvironment(): TaskEnvironment {
    const { runtime, parent, errors } = this.#options;
    let hasReportedTimeout = false;
    return {
      log: runtime.log,
      random: runtime.random,
      // Unused, because every tuple is sent as a multilang message.
      remote: { send: () => {} },
      deliver: () => {},
      sendProbe: () => {},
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
