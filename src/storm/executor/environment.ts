/** What the tasks of a worker share: the clock, the outlets, and the listener. */
import type { Log, Random } from "../../runtime/index.ts";
import type { AckBatcher } from "./ack-batcher.ts";
import type { RemoteTasks } from "./outputs.ts";

export interface ComponentFailure {
  readonly componentId: string;
  readonly taskId: number;
  /** The value that user code threw, unchanged. */
  readonly thrown: unknown;
}

export interface RunnerListener {
  /**
   * Called when user code threw or rejected. In Storm the worker dies of it.
   * It is called once, and nothing runs afterwards.
   */
  onFailure(failure: ComponentFailure): void;
  /** Called by a collector's `reportError`. The error is recorded, and the task goes on. */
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
  readonly listener: RunnerListener;
  /** A monotonic clock in milliseconds. */
  nowMs(): number;
  /** Says that there is work. A turn will follow. */
  wake(): void;
  /** Called when an executor can go on between two turns. It steps at once if there is time, else in the next turn. */
  resume(executor: { step(limit: number): boolean }): void;
  /** Makes sure that a turn starts within this time. */
  wakeAfter(delayMs: number): void;
  /** Stops everything and tells the listener. */
  fail(failure: ComponentFailure): void;
}

/** Returns monotonic microseconds in 32 bits, never 0. Differences are right for up to half an hour. */
export function nowUs(environment: TaskEnvironment): number {
  return (environment.nowMs() * 1000) | 0 || 1;
}

/** Returns the microseconds since an earlier `nowUs`. */
export function elapsedUsSince(environment: TaskEnvironment, startUs: number): number {
  return (nowUs(environment) - startUs) | 0;
}

/**
 * An arrow function may return the value of its last call, such as the task ids of an `emit`.
 * Only a promise is waited for.
 */
export function isPromise(answer: void | Promise<void>): answer is Promise<void> {
  return answer !== undefined && typeof (answer as Partial<Promise<void>> | null)?.then === "function";
}
