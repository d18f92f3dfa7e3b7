/** The error of a hidden worker command that has no parent. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** `parent`: the command that starts `PARENT-worker`. */
export function startedManuallyError(parent: string, hint: Text): StormLabError {
  return new StormLabError({
    code: "SL-WORKER-ALONE",
    what: { en: `${parent}-worker was started by hand`, zh: `${parent}-worker 是手工启动的` },
    why: { en: `only storm-lab ${parent} can start and control it`, zh: `只有 storm-lab ${parent} 能启动和控制它` },
    hint,
    exitCode: exitCodes.usage,
  });
}
