/** Decides whether a long call of the user's code is its own fault, or that of a busy machine. This code is pure. */
import type { StormLabError } from "../../../platform/base/index.ts";
import { lateRunError } from "../errors.ts";
import { longCallError } from "./errors.ts";
import type { TaskStatus } from "./messages.ts";

/** One call of `execute` may use this much processor time. */
const executeCpuMsMax = 20_000;
/** A call that still waits after this time explains why its run has not ended. */
const waitingMsMax = 100_000;
/** The time for `cleanup` or `close` of a task, in which it waits or computes. */
const closeMsMax = 15_000;

/** Throws SL-CHECK-STOPPED if a bolt computes without end. */
export function refuseEndlessLoop(tasks: readonly TaskStatus[]): void {
  for (const { component, isSpout, longCall } of tasks)
    if (!isSpout && longCall?.isWorking === true && longCall.cpuMs >= executeCpuMsMax)
      throw longCallError(component, longCall, "busy");
}

/** Returns the error for a run that has reached its time limit: SL-CHECK-STOPPED or SL-CHECK-UNFINISHED. */
export function explainLateRun(tasks: readonly TaskStatus[]): StormLabError {
  for (const { component, isBlocked, longCall } of tasks)
    if (!isBlocked && longCall?.isWaiting === true && longCall.elapsedMs >= waitingMsMax)
      return longCallError(component, longCall, "idle");
  return lateRunError();
}

/** Returns false while more time may let the task close, and so deliver its result. */
export function hasClosedOrHangs({ isClosed, isBlocked, longCall }: TaskStatus): boolean {
  if (isClosed || isBlocked) return true;
  return longCall != null && (longCall.isWaiting ? longCall.elapsedMs : longCall.cpuMs) >= closeMsMax;
}
