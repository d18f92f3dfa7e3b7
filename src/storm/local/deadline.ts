/** Waits for a topology to complete, with a deadline. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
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

const deadlineError = defineError({
  code: "SL-DEADLINE",
  meaning: { en: "The operation timed out.", zh: "等待超时。" },
  hint: {
    en: "check that every bolt acks or fails every tuple, or pass a larger deadlineMs to waitForCompletion or completeTopology",
    zh: "请检查每个 bolt 是否对所有 tuple 调用了 ack 或 fail，或调大 waitForCompletion 或 completeTopology 的 deadlineMs",
  },
  exitCode: exitCodes.deadline,
  describe: (name: string, deadlineMs: number) => ({
    what: {
      en: `topology "${name}" did not complete within ${deadlineMs} ms`,
      zh: `topology“${name}”在 ${deadlineMs} ms 后仍未完成`,
    },
    why: {
      en: "a spout has not called exhausted(), or a tracked tuple was never acked or failed",
      zh: "有 spout 没有调用 exhausted()，或者有被跟踪的 tuple 既没 ack 也没 fail",
    },
  }),
});
