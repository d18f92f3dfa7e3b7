/** A run waits for its components to close, but only for a limited time, like a cluster's supervisor. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import { type Runtime, withTimeout } from "../../runtime/index.ts";

/** How long components may take to close. */
export const closeMsMax = 5000;

/** Resolves when `closed` has settled, or when the time is over; then it calls `late`. */
export function closeInTime(runtime: Runtime, closed: Promise<void>, late: () => void): Promise<void> {
  return withTimeout(runtime.timers, closeMsMax, closed, late);
}

/** `who`: what has not closed within `waitedMs`. */
export function closeTimeoutError(who: string, waitedMs = closeMsMax): StormLabError {
  return new StormLabError({
    code: "SL-CLOSE-LATE",
    what: `${who} did not close within ${waitedMs / 1000} s after the end of the run, so the run ended without it`,
    why: "its close, cleanup or execute does not return; on a cluster, the supervisor kills such a worker",
    hint: "make close and cleanup return quickly",
    exitCode: exitCodes.deadline,
  });
}
