/** Compares what a check has seen with what a step's test or a mistake expects. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";

/** What a check has seen, in English and Chinese. */
export interface Observation extends Text {
  /** Why the step is not done. Tests match it instead of the wording; students never see it. */
  readonly reason?: Reason;
}

/**
 * A stable kebab-case id such as `not-running`, or an error code such as `SL-TOPOLOGY-EXPORT`. A message that is
 * composed of several parts lists the reasons of its parts, and `undefined` stands for a part without one.
 */
export type Reason = string | undefined | readonly Reason[];

/**
 * How a check must fail: with a reason, with a reason and values, or in any one of several ways. A RegExp must match
 * the English message, so use it only for text that the lab does not control, such as an exception.
 */
export type ExpectedFailure = string | ExpectedReason | RegExp | readonly ExpectedFailure[];

/** A reason, and the values that the message must report with it. */
export interface ExpectedReason {
  /** If this is a list, the check must give all of these reasons. */
  readonly reason: string | readonly string[];
  /** Numbers and names that must appear in the English message in this order, each as a whole token. Default: none. */
  readonly values?: readonly (string | number)[];
}

/** Returns the reasons of an observation as a flat list without duplicates. */
export function listReasons({ reason }: Observation): string[] {
  const flatten = (each: Reason): string[] => (typeof each === "string" ? [each] : (each ?? []).flatMap(flatten));
  return [...new Set(flatten(reason))];
}

/** Returns true if the observation is the expected failure. */
export function matchesFailure(seen: Observation, expected: ExpectedFailure): boolean {
  if (typeof expected === "string") return listReasons(seen).includes(expected);
  if (expected instanceof RegExp) return seen.en.search(expected) >= 0;
  if (!("reason" in expected)) return expected.some((each) => matchesFailure(seen, each));
  const { reason, values = [] } = expected;
  const hasReasons = [reason].flat().every((each) => matchesFailure(seen, each));
  return hasReasons && new RegExp(values.map(toTokenPattern).join(".*"), "s").test(seen.en);
}

/** The number 5 matches neither 15, 1.5, -5 nor node5, and "moon" does not match "moonlight". */
function toTokenPattern(value: string | number): string {
  const escaped = RegExp.escape(String(value));
  if (typeof value === "number") return String.raw`(?<!\w|\d\.|(?<!\w)-)${escaped}(?!\w|\.\d)`;
  return `${/^[a-z\d]/i.test(value) ? "\\b" : ""}${escaped}${/[a-z\d]$/i.test(value) ? "\\b" : ""}`;
}
