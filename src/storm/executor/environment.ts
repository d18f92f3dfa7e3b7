/** Defines the environment that the tasks of a worker share: the clock, the outlets and the listener. */

import type { Log, Random } from "../../runtime/index.ts";
import type { AckBatcher } from "./ack-batcher.ts";
import type { RemoteTasks } from "./outputs.ts";
import type { SendProbe } from "./queue-probes.ts";
import type { TaskTuple } from "./tuple.ts";

export interface ComponentFailure {
  readonly componentId: string;
  readonly taskId: number;
  /** The value that user code threw, unchanged. */
  readonly thrown: unknown;
}

export interface RunnerListener {
  /** Called once, when user code throws or rejects. Nothing runs afterwards, because in Storm this kills the worker. */
  onFailure(failure: ComponentFailure): void;
  /** Called by a collector's `reportError`. The error is recorded, and the task continues. */
  onReportedError(failure: ComponentFailure): void;
  /**
   * Called when the receive queue of these local tasks becomes full, and when it no longer is.
   * Producers in other workers must be told.
   */
  onPressure(taskIds: readonly number[], full: boolean): void;
}

export interface TaskEnvironment {
  readonly log: Log;
  readonly random: Random;
  readonly remote: RemoteTasks;
  readonly acks: Pick<
    AckBatcher,
    "chooseLowHalf" | "start" | "ack" | "prepareRepeat" | "flush" | "fail" | "resetTimeout"
  >;
  /** Sends a tuple to its target task, wherever that runs. */
  deliver(tuple: TaskTuple): void;
  readonly sendProbe: SendProbe;
  readonly listener: RunnerListener;
  /** A monotonic clock in milliseconds. */
  nowMs(): number;
  /** Signals that there is work, which schedules a turn. */
  wake(): void;
  /**
   * Called when an executor becomes runnable between turns. It runs immediately if time remains, else in the next turn.
   */
  resume(executor: { step(limit: number): boolean }): void;
  /** Makes sure that a turn starts within this time. */
  wakeAfter(delayMs: number): void;
  /** Stops everything and notifies the listener. */
  fail(failure: ComponentFailure): void;
}

/** Returns monotonic microseconds in 32 bits, never 0. Differences are valid for up to half an hour. */
export function nowUs(environment: TaskEnvironment): number {
  return (environment.nowMs() * 1000) | 0 || 1;
}

/** Returns the microseconds since an earlier `nowUs`. */
export function elapsedUsSince(environment: TaskEnvironment, startUs: number): number {
  return (nowUs(environment) - startUs) | 0;
}
