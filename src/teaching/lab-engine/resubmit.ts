/** Detects a resubmitted topology, so that a check does not mistake its new workers for a restart after a kill. */
import type { Text } from "../../platform/i18n/index.ts";

/**
 * Returns instructions for the student if they killed the whole topology during this step, and otherwise null. It
 * compares the topology's id at the start of the step with its current id, which is undefined if it is not running.
 */
export function describeResubmit(name: string, beforeId: string | undefined, nowId: string | undefined): Text | null {
  if (nowId === undefined)
    return {
      en: `the topology ${name} is gone, but this step kills only a process. Submit it again, then type storm-lab lab reset step`,
      zh: `topology ${name} 已经不在了，但这一步只需要杀掉进程。请重新提交，再输入 storm-lab lab reset step`,
    };
  if (beforeId === undefined || beforeId === nowId) return null;
  return {
    en: `${name} was submitted again, but this step kills only a process. Type storm-lab lab reset step`,
    zh: `${name} 被重新提交了，但这一步只需要杀掉进程。请输入 storm-lab lab reset step`,
  };
}
