/** The grade of one submission, and the values that the grade tables derive from it. This code is pure. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { Failure } from "../check-output.ts";
import type { Homework } from "../homework-file.ts";
import { type CheckResult, describeCheck, type Judgement } from "../judge.ts";
import type { RosterEntry } from "./roster.ts";

/** A version that a class has received. */
export interface ReceivedVersion {
  /** The path of its zip in the class's folder. */
  readonly entry: string;
  readonly digest: string;
  /** Equal for versions that have the same program. */
  readonly program: string;
  readonly atMs: number;
  /** The step, from 1, for whose pass it was kept, or null. */
  readonly passedStep: number | null;
}

/** The result of grading one version. */
export interface Attempt {
  readonly judgement: Judgement;
  /** Identifies the files. Null means that they cannot be read. */
  readonly digest: string | null;
  /** Absent for a submission from a folder. */
  readonly version?: ReceivedVersion;
}

export interface Grade {
  /** The versions that were graded. The first one counts. */
  readonly attempts?: readonly Attempt[];
  /** True means that a step's check has passed on the student's computer. */
  readonly hasPassed?: boolean;
  /** When another answer arrived after the deadline. Null means that none did. */
  readonly lateMs?: number | null;
  /** The name of the submission, and of its page. */
  readonly student: string;
  /** Null means that no line of the roster matches. Absent if there is no roster. */
  readonly rosterEntry?: RosterEntry | null;
  /** True means that a student of the roster has no submission. */
  readonly isMissing?: boolean;
  /** The names of the other students who made exactly the same changes to the starter. This costs no points. */
  readonly sameAs?: readonly string[];
  /** Null means that it is not graded yet. */
  readonly judgement: Judgement | null;
}

/**
 * A submission's status. `partial`: some checks pass on some inputs. `failed`: no check passes. `review`: a check was
 * inconclusive, or passed steps have earned no points, so the teacher must decide.
 */
export type Status =
  | "passed"
  | "partial"
  | "failed"
  | "review"
  | "pending"
  | "missing"
  | Exclude<Failure["kind"], "time" | "files">
  | "timeout"
  | "unreadable";

export function getStatus(grade: Grade): Status {
  const { judgement, isMissing } = grade;
  if (judgement === null) return isMissing === true ? "missing" : "pending";
  const kind = judgement.failure?.kind;
  if (kind === "files") return "unreadable";
  if (kind === "unfinished") return kind;
  const shares = judgement.checks.map(({ share }) => share);
  if (hasPassedInVain(grade) || judgement.checks.some(({ verdict }) => verdict === "unknown")) return "review";
  if (kind !== undefined) return kind === "time" ? "timeout" : kind;
  if (shares.every((share) => share === 1)) return "passed";
  return shares.every((share) => share === 0) ? "failed" : "partial";
}

/** Returns true if the student has passed a step, but would get no points. A file may be missing from the hand-in. */
export function hasPassedInVain({ hasPassed, judgement }: Grade): boolean {
  return hasPassed === true && judgement?.checks.every(({ share }) => share === 0) === true;
}

/** Returns the name that tables show. */
export function getName({ student, rosterEntry }: Pick<Grade, "student" | "rosterEntry">): string {
  return rosterEntry?.name || student;
}

/**
 * Groups the students who lost points by cause, the most frequent first. An unknown cause is replaced by the status.
 */
export function groupByCause(grades: readonly Grade[]): { readonly cause: string; readonly students: string[] }[] {
  const pairs = grades.flatMap((grade) => {
    const status = getStatus(grade);
    const broken = grade.judgement?.checks.filter(({ verdict }) => verdict !== "holds");
    return [...new Set(broken?.map(({ cause }) => cause ?? status) ?? [status])].map((cause) => ({ cause, grade }));
  });
  return [...Map.groupBy(pairs, ({ cause }) => cause)]
    .map(([cause, group]) => ({ cause, students: group.map(({ grade }) => getName(grade)) }))
    .sort((a, b) => b.students.length - a.students.length);
}

/** Returns the points `earned` for each check, and their `total`. Unknown points are null, and make the total null. */
export function getPoints({ checks }: Pick<Homework, "checks">, grade: Grade) {
  const judgement = hasPassedInVain(grade) ? null : grade.judgement;
  const earned = checks.map(({ points }, index) => {
    const share = judgement?.checks[index]?.share ?? null;
    if (share === null) return null;
    return share === 1 ? points : Number((points * share).toFixed(2));
  });
  // Round the sum, because 0.1 + 0.2 is not exactly 0.3 in floating point.
  const add = (all: readonly (number | null)[]) =>
    Number(all.reduce<number>((sum, each) => sum + (each ?? 0), 0).toFixed(6));
  return { earned, total: earned.includes(null) ? null : add(earned), max: add(checks.map(({ points }) => points)) };
}

/** Returns the explanation of the first check that needs a review, or else of the first failed check. */
export function getSummary({ judgement }: Grade): Text {
  const find = (wanted: CheckResult["verdict"]) => judgement?.checks.find(({ verdict }) => verdict === wanted);
  const first = find("unknown") ?? find("fails");
  return first === undefined ? { en: "", zh: "" } : describeCheck(first);
}

/** Returns the names of each group of students with identical changes, as one line per group. */
export function listIdenticalGroups(grades: readonly Grade[]): string[] {
  const groups = grades.map((grade) => [getName(grade), ...(grade.sameAs ?? [])].sort());
  return [...new Set(groups.filter(({ length }) => length > 1).map((names) => names.join(", ")))];
}

/** Estimates the time until all `count` submissions are graded, `jobs` at a time, from the durations so far. */
export function estimateRemainingMs(durationsMs: readonly number[], count: number, jobs: number): number {
  const meanMs = durationsMs.reduce((sum, each) => sum + each, 0) / durationsMs.length;
  return meanMs * Math.ceil((count - durationsMs.length) / jobs);
}
