/** Decides whether a slow call is caused by the user's code or by a busy machine. */
import type { StormLabError } from "../../../platform/base/index.ts";
import { lateRunError } from "../errors.ts";
import { longCallError } from "./errors.ts";
import type { TaskStatus } from "./messages.ts";

/** The CPU time limit for one call of `execute`. */
const executeCpuMsMax = 20_000;
/** The CPU time limit for all other calls. It is higher because `open` and `prepare` may load large files. */
const otherCpuMsMax = 60_000;
/** A call that is blocked for this long is reported as the reason why the run timed out. */
const waitingMsMax = 100_000;
/** The time that a task's `cleanup` or `close` may spend blocked or computing. */
const closeMsMax = 15_000;

/** Throws SL-CHECK-STOPPED if a call is in an endless loop. A spout may loop in `nextTuple` to wait for input. */
export function refuseEndlessLoop(tasks: readonly TaskStatus[]): void {
  for (const { component, isSpout, longCall } of tasks) {
    if (longCall == null || (isSpout && longCall.isWorking)) continue;
    if (longCall.cpuMs >= (longCall.isWorking ? executeCpuMsMax : otherCpuMsMax))
      throw longCallError(component, longCall, "busy");
  }
}

/** Call it for a run that ends without any tuple. Throws SL-CHECK-STOPPED if a spout is still busy in `nextTuple`. */
export function refuseSpinningSpout(tasks: readonly TaskStatus[]): void {
  for (const { component, isBlocked, longCall } of tasks)
    if (isBlocked && longCall?.isWaiting === false) throw longCallError(component, longCall, "busy");
}

/** Returns the error for a run that has reached its time limit: SL-CHECK-STOPPED or SL-CHECK-UNFINISHED. */
export function explainLateRun(tasks: readonly TaskStatus[]): StormLabError {
  for (const { component, isBlocked, longCall } of tasks)
    if (!isBlocked && longCall?.isWaiting === true && longCall.elapsedMs >= waitingMsMax)
      return longCallError(component, longCall, "idle");
  return lateRunError();
}

/** Returns false while the task may still close, and so write its result, if given more time. */
export function hasClosedOrHangs({ isClosed, isBlocked, longCall }: TaskStatus): boolean {
  if (isClosed || isBlocked) return true;
  return longCall != null && (longCall.isWaiting ? longCall.elapsedMs : longCall.cpuMs) >= closeMsMax;
}
