/** The error for an internal worker command that was started by hand. */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";

/** `parent` is the command that normally starts the worker, such as `local` for `local-worker`. */
export const startedManuallyError = defineError({
  code: "SL-WORKER-ALONE",
  meaning: {
    en: "A worker was started manually, but only `storm-lab local` can start and control it.",
    zh: "这个 worker 不能手动启动，只能由 storm-lab local 启动和控制。",
  },
  hint: { en: "storm-lab local FILE --workers 2", zh: "storm-lab local FILE --workers 2" },
  exitCode: exitCodes.usage,
  describe: (parent: string, hint: Text) => ({
    what: { en: `\`${parent}-worker\` cannot be started manually`, zh: `\`${parent}-worker\` 不能手动启动` },
    why: {
      en: `it can only be started and controlled by \`storm-lab ${parent}\``,
      zh: `该命令只能由 \`storm-lab ${parent}\` 启动和控制`,
    },
    hint,
  }),
});
