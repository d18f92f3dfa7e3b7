/** The grade of one submission, and what tables show of it. This code is pure. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Failure } from "../check-output.ts";
import type { Homework } from "../homework-file.ts";
import { describeCheck, type Judgement } from "../judge.ts";

export interface Grade {
  readonly student: string;
  /** Null: it is not graded yet. */
  readonly judgement: Judgement | null;
}

/** `review`: a check cannot tell, so the teacher must decide. */
export type Status =
  | "passed"
  | "failed"
  | "review"
  | "pending"
  | Exclude<Failure["kind"], "time" | "files">
  | "timeout"
  | "unreadable";

export function getStatus({ judgement }: Grade): Status {
  if (judgement === null) return "pending";
  const kind = judgement.failure?.kind;
  if (kind !== undefined) return kind === "time" ? "timeout" : kind === "files" ? "unreadable" : kind;
  const verdicts = judgement.checks.map(({ verdict }) => verdict);
  return verdicts.includes("unknown") ? "review" : verdicts.includes("fails") ? "failed" : "passed";
}

/** `earned` has the points of each check. Null: it is not known, and does not count in `total`. */
export function getPoints({ checks }: Pick<Homework, "checks">, { judgement }: Grade) {
  const earned = checks.map(({ points }, index) => {
    const verdict = judgement?.checks[index]?.verdict ?? "unknown";
    return verdict === "unknown" ? null : verdict === "holds" ? points : 0;
  });
  // Without rounding, 0.1 and 0.2 points would not be 0.3.
  const add = (all: readonly (number | null)[]) =>
    Number(all.reduce<number>((sum, each) => sum + (each ?? 0), 0).toFixed(6));
  return { earned, total: add(earned), max: add(checks.map(({ points }) => points)) };
}

/** Returns the sentence of the first check that does not hold. */
export function getSummary({ judgement }: Grade): Text {
  const first = judgement?.checks.find(({ verdict }) => verdict !== "holds");
  return first === undefined ? { en: "", zh: "" } : describeCheck(first);
}
