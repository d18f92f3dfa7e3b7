/**
 * Tells a loss from a duplicate, by the values of one view in several runs.
 * The second run has the same replays and no fault, so its differences are duplicates.
 * The third run leaves the replayed messages out, so its differences are losses. This code is pure.
 */
import { areEqual, type Difference, type Entries, isMissing, isRepeated, round } from "./entries.ts";
import type { View } from "./view.ts";

/**
 * Returns true if the replays explain the difference. A fault may have repeated only a part of their work,
 * so a number may lie halfway.
 */
export function isDuplicate(difference: Difference, secondRun: Entries): boolean {
  const { key, item, expected, actual } = difference;
  const second = secondRun.get(key)?.value;
  if (second === actual || expected === undefined || isRepeated(difference)) return true;
  if (item !== undefined) return Number(second ?? 0) < Number(expected);
  if (actual === undefined) return false;
  if (typeof expected !== "number" || typeof actual !== "number" || typeof second !== "number")
    return second !== expected;
  return (actual - expected) * (actual - second) < 0;
}

/**
 * Returns true if one of the `unexplained` differences is a loss in any case. An entry is missing,
 * and none of `all` has taken its place, as in a ranking. Or a number has not come as far as each tuple moves it.
 */
export function provesLoss(
  unexplained: readonly Difference[],
  all: readonly Difference[],
  trend: View["trend"],
): boolean {
  const hasNewEntries = all.some(({ expected }) => expected === undefined);
  return unexplained.some((difference) => {
    if (isMissing(difference)) return !hasNewEntries;
    return trend * (Number(difference.actual) - Number(difference.expected)) < 0;
  });
}

/** The values of one view. */
export interface Experiment {
  readonly faultRun: Entries;
  readonly secondRun: Entries;
  readonly thirdRun: Entries;
  /** The number of the messages that were replayed. */
  readonly messages: number;
  /**
   * True means that a part of them has reached the result before its replay, so only chance can make it
   * look like the third run.
   */
  readonly hasPartlyArrived: boolean;
}

/**
 * Returns true if the run with the fault lacks what the third run lacks, or a part of what one message adds to a sum.
 */
export function lacksReplayedMessages(unexplained: readonly Difference[], experiment: Experiment): boolean {
  const { faultRun, secondRun, thirdRun, messages, hasPartlyArrived } = experiment;
  if (!hasPartlyArrived && areEqual(faultRun, thirdRun)) return true;
  // One message may add to a sum, and another may take from it.
  if (messages > 1) return false;
  return unexplained.some(({ key, expected, actual }) => {
    const share = round(Number(secondRun.get(key)?.value) - Number(expected));
    const isSum = share === round(Number(expected) - Number(thirdRun.get(key)?.value ?? 0));
    return isSum && share * (Number(actual) - Number(expected)) < 0;
  });
}
