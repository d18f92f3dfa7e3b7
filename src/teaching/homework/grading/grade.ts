/** The grade of one submission, and what tables show of it. This code is pure. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Failure } from "../check-output.ts";
import type { Homework } from "../homework-file.ts";
import { type CheckResult, describeCheck, type Judgement } from "../judge.ts";

export interface Grade {
  readonly student: string;
  /** Null means that it is not graded yet. */
  readonly judgement: Judgement | null;
}

/** `partial`: some checks hold. `failed`: none does. `review`: a check cannot tell, so the teacher must decide. */
export type Status =
  | "passed"
  | "partial"
  | "failed"
  | "review"
  | "pending"
  | Exclude<Failure["kind"], "time" | "files">
  | "timeout"
  | "unreadable";

export function getStatus({ judgement }: Grade): Status {
  if (judgement === null) return "pending";
  const kind = judgement.failure?.kind;
  if (kind === "time") return "timeout";
  if (kind === "files") return "unreadable";
  if (kind !== undefined) return kind;
  const verdicts = judgement.checks.map(({ verdict }) => verdict);
  if (verdicts.includes("unknown")) return "review";
  if (!verdicts.includes("fails")) return "passed";
  return verdicts.includes("holds") ? "partial" : "failed";
}

/** `earned` has the points of each check. Null means that they are not known, and then neither is `total`. */
export function getPoints({ checks }: Pick<Homework, "checks">, { judgement }: Grade) {
  const earned = checks.map(({ points }, index) => {
    const verdict = judgement?.checks[index]?.verdict ?? "unknown";
    if (verdict === "unknown") return null;
    return verdict === "holds" ? points : 0;
  });
  // Without rounding, 0.1 and 0.2 points would not be 0.3.
  const add = (all: readonly (number | null)[]) =>
    Number(all.reduce<number>((sum, each) => sum + (each ?? 0), 0).toFixed(6));
  return { earned, total: earned.includes(null) ? null : add(earned), max: add(checks.map(({ points }) => points)) };
}

/** Returns the sentence of the first check that the teacher must decide, or else of the first that fails. */
export function getSummary({ judgement }: Grade): Text {
  const find = (wanted: CheckResult["verdict"]) => judgement?.checks.find(({ verdict }) => verdict === wanted);
  const first = find("unknown") ?? find("fails");
  return first === undefined ? { en: "", zh: "" } : describeCheck(first);
}
