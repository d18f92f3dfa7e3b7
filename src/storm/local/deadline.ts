/** Waits for a topology, for a limited time. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import { type Runtime, withTimeout } from "../../runtime/index.ts";

/** Throws SL-DEADLINE. */
export function completeWithin(
  runtime: Runtime,
  completed: Promise<void>,
  name: string,
  deadlineMs: number,
): Promise<void> {
  return withTimeout(runtime.timers, deadlineMs, completed, () => {
    throw deadlineError(name, deadlineMs);
  });
}

function deadlineError(name: string, deadlineMs: number): StormLabError {
  return new StormLabError({
    code: "SL-DEADLINE",
    what: `topology "${name}" was not complete after ${deadlineMs} ms`,
    why: "a spout has not called exhausted(), or a tracked tuple is neither acked nor failed",
    hint: "check that every bolt acks or fails every tuple, or give a larger deadlineMs to waitForCompletion or completeTopology",
    exitCode: exitCodes.deadline,
  });
}
