/** Waits for a local run's components to close, with a timeout like that of a cluster's supervisor. */

import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Runtime, stretchTimeout, withTimeout } from "../../runtime/index.ts";

/** How long components may take to close. */
export const closeMsMax = 5000;

/** Waits for `closed` to settle. On timeout, calls `late` and resolves anyway. */
export function closeInTime(runtime: Runtime, closed: Promise<void>, late: () => void): Promise<void> {
  return withTimeout(runtime.timers, stretchTimeout(runtime.timers, closeMsMax), closed, late);
}

/** `who` describes the component or worker that did not close within `waitedMs`. */
export const closeTimeoutError = defineError({
  code: "SL-CLOSE-LATE",
  meaning: {
    en: "Some components did not close in time after a run, so storm-lab stopped waiting for them.",
    zh: "运行结束后，部分组件未能及时关闭，storm-lab 已不再等待。",
  },
  hint: { en: "make close and cleanup return quickly", zh: "让 close 和 cleanup 尽快返回" },
  exitCode: exitCodes.deadline,
  describe: (who: Text, waitedMs: number = closeMsMax) => ({
    what: {
      en: `${who.en} did not close within ${waitedMs / 1000} s of the end of the run, so storm-lab stopped waiting`,
      zh: `运行结束 ${waitedMs / 1000} 秒后，${who.zh}仍未关闭，已不再等待`,
    },
    why: {
      en: "a call to close, cleanup or execute did not return; on a cluster, the supervisor would kill the worker",
      zh: "close、cleanup 或 execute 一直未返回；在集群上，supervisor 会杀掉这样的 worker",
    },
  }),
});
