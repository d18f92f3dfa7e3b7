/** The error for an internal worker command that was started by hand. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";

/** `parent` is the command that normally starts the worker, such as `local` for `local-worker`. */
export const startedManuallyError = defineError({
  code: "SL-WORKER-ALONE",
  meaning: {
    en: "A worker was started by hand; only storm-lab local can start and control it.",
    zh: "这个 worker 不能手动启动，只能由 storm-lab local 启动和控制。",
  },
  hint: { en: "storm-lab local FILE --workers 2", zh: "storm-lab local FILE --workers 2" },
  exitCode: exitCodes.usage,
  describe: (parent: string, hint: Text) => ({
    what: { en: `${parent}-worker was started by hand`, zh: `${parent}-worker 是手工启动的` },
    why: { en: `only storm-lab ${parent} can start and control it`, zh: `只有 storm-lab ${parent} 能启动和控制它` },
    hint,
  }),
});
