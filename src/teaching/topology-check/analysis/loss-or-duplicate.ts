/**
 * Distinguishes a loss from a duplicate by comparing the values of one view in several runs. The second run has the
 * same replays and no fault, so its differences are duplicates. The third run leaves the replayed messages out, so its
 * differences are losses. This code is pure.
 */
import { areEqual, type Difference, type Entries, isMissing, isRepeated, round } from "./entries.ts";
import type { View } from "./view.ts";

/**
 * Returns true if the replays explain the difference. A number may lie between the values of the reference run and the
 * second run, because only part of a message's work may be repeated.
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
 * Returns true if an `unexplained` difference must be a loss: an entry is missing and no new entry displaced it (as in
 * a ranking), or a monotonic number fell short of its expected value.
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

/** The values of one view in the runs being compared. */
export interface Experiment {
  readonly faultRun: Entries;
  readonly secondRun: Entries;
  readonly thirdRun: Entries;
  /** The number of replayed messages. */
  readonly messages: number;
  /**
   * True if a replayed message partly affected the result before it failed. Matching the third run then proves nothing.
   */
  readonly hasPartlyArrived: boolean;
}

/**
 * Returns true if the replayed messages are missing from the result: it equals the third run's, or a sum lacks part of
 * the only replayed message's contribution.
 */
export function lacksReplayedMessages(unexplained: readonly Difference[], experiment: Experiment): boolean {
  const { faultRun, secondRun, thirdRun, messages, hasPartlyArrived } = experiment;
  if (!hasPartlyArrived && areEqual(faultRun, thirdRun)) return true;
  // With several messages, positive and negative contributions could cancel out.
  if (messages > 1) return false;
  return unexplained.some(({ key, expected, actual }) => {
    const share = round(Number(secondRun.get(key)?.value) - Number(expected));
    const isSum = share === round(Number(expected) - Number(thirdRun.get(key)?.value ?? 0));
    return isSum && share * (Number(actual) - Number(expected)) < 0;
  });
}
