/** Detects a resubmitted topology, so that a check does not mistake its new workers for a restart after a kill. */
import type { Observation } from "./expected-failure.ts";

/**
 * Returns instructions for the student if they killed the whole topology during this step, and otherwise null. It
 * compares the topology's id at the start of the step with its current id, which is undefined if it is not running.
 */
export function describeResubmit(
  name: string,
  beforeId: string | undefined,
  nowId: string | undefined,
): Observation | null {
  if (nowId === undefined)
    return {
      reason: "topology-killed",
      en: `topology "${name}" was killed, but this step only kills a process. Resubmit it, then run \`storm-lab lab reset step\``,
      zh: `topology ${name} 已被终止，但这一步只需要杀掉进程。请重新提交，再运行 storm-lab lab reset step`,
    };
  if (beforeId === undefined || beforeId === nowId) return null;
  return {
    reason: "resubmitted",
    en: `topology "${name}" was resubmitted, but this step only kills a process. Run \`storm-lab lab reset step\``,
    zh: `${name} 被重新提交了，但这一步只需要杀掉进程。请运行 storm-lab lab reset step`,
  };
}
