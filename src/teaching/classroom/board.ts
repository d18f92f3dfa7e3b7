/**
 * Computes the board of a class: a row for each student, a cell for each step, and statistics for the whole class.
 * This code is pure.
 */

import type { LabProgress } from "../lab-engine/index.ts";
import { compareNumbers } from "./identity.ts";
import { listLockSources } from "./locks.ts";
import type { Student } from "./student.ts";

/** What the board needs to know about a lab. */
export interface BoardLab {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly steps: readonly {
    readonly id: string;
    readonly title: string;
    /** Default: false. */
    readonly isExercise?: boolean;
    readonly invariants?: ReadonlyMap<string, string>;
  }[];
}

/**
 * `left`: the student skipped the step. `stuck`: the step is taking too long.
 * `hint`: the student is working on it and has read a hint.
 */
export type StepState = "new" | "working" | "hint" | "stuck" | "done" | "left";

export interface BoardRow {
  readonly student: Student;
  readonly cells: readonly StepState[];
  /** The step's index, from 0. Null means that the student has not begun, or has finished. */
  readonly step: number | null;
  /** How long the student has worked on this step. Null means that it is done. */
  readonly atStepMs: number | null;
  readonly isStuck: boolean;
  readonly isFinished: boolean;
  readonly doneSteps: number;
  readonly hints: number;
  /** The result that the last check observed, in English. */
  readonly seen: string;
  /** The Chinese version of `seen`. */
  readonly seenZh: string;
  /** A description of the invariant that the student's code violates at this step. */
  readonly broken: string | null;
  readonly concern: Concern | null;
  /** The addresses whose wrong PINs have caused a lock of this number. */
  readonly lockSources: readonly string[];
}

/**
 * A reason for the teacher to visit a student, and how long it has lasted.
 * - `silent`: the student's computer sends nothing.
 * - `not-begun`: the student has joined, but has not started a lab.
 * - `idle`: the student's current step has had no activity, and its check result has not changed.
 */
export interface Concern {
  readonly kind: "silent" | "not-begun" | "idle";
  readonly forMs: number;
}

/** A student counts as idle after this long without an event. */
const idleMsMax = 2 * 60_000;

export interface Board {
  readonly lab: BoardLab;
  readonly rows: readonly BoardRow[];
  /** The number of students at each step. */
  readonly histogram: readonly number[];
  readonly finished: number;
  readonly stuck: number;
  /** The median time that students needed for each step. Null if nobody has finished the step. */
  readonly medianMs: readonly (number | null)[];
}

export interface BoardOptions {
  readonly nowMs: number;
  readonly stuckMs: number;
  readonly order: BoardOrder;
}

/** `stuck`: the student who has been at a step longest comes first. `steps`: the most advanced student comes last. */
export type BoardOrder = "stuck" | "number" | "name" | "steps";

export function buildBoard(students: readonly Student[], lab: BoardLab, choice: BoardOptions): Board {
  const rows = students.map((student) => buildRow(student, lab, choice));
  return {
    lab,
    rows: rows.toSorted(orders[choice.order]),
    histogram: lab.steps.map((_, index) => rows.filter(({ step }) => step === index).length),
    finished: rows.filter(({ isFinished }) => isFinished).length,
    stuck: rows.filter(({ isStuck }) => isStuck).length,
    medianMs: lab.steps.map(({ id }) =>
      median(students.flatMap((student) => getStepDurations(findProgress(student, lab), id))),
    ),
  };
}

/** Returns the lab that most students work on now, or the first lab when nobody works on any. */
export function findBusiestLab(students: readonly Student[], labs: readonly BoardLab[]): BoardLab {
  const count = ({ id }: BoardLab) => students.filter(({ progress }) => progress.current === id).length;
  return labs.reduce((best, lab) => (count(lab) > count(best) ? lab : best));
}

const orders: Readonly<Record<BoardOrder, (a: BoardRow, b: BoardRow) => number>> = {
  stuck: (a, b) => computeUrgency(b) - computeUrgency(a) || byName(a, b),
  number: (a, b) => compareNumbers(a.student, b.student),
  name: byName,
  steps: (a, b) => a.doneSteps - b.doneSteps || byName(a, b),
};

/**
 * Ranks a student by their need for help. Students who have waited longest rank highest, followed by those in other
 * labs, those who have finished, and those who are absent.
 */
function computeUrgency({ student, atStepMs, isFinished, concern }: BoardRow): number {
  if (student.hasLeft || student.login === null) return -4;
  return atStepMs ?? concern?.forMs ?? (isFinished ? -3 : -2);
}

function byName(a: BoardRow, b: BoardRow): number {
  // Chinese names are sorted by pinyin, whatever the language of the system is.
  return a.student.name.localeCompare(b.student.name, "zh") || (a.student.id < b.student.id ? -1 : 1);
}

function buildRow(student: Student, lab: BoardLab, { nowMs, stuckMs }: BoardOptions): BoardRow {
  const progress = findProgress(student, lab);
  const isFinished = progress?.finishedMs != null;
  const index = isFinished ? -1 : lab.steps.findIndex(({ id }) => id === progress?.step);
  const current = progress?.steps.get(lab.steps[index]?.id ?? "");
  const isAtIt = current !== undefined && current.doneMs === null && !student.hasLeft;
  // Count from the latest sign-in at the earliest, so that the time between lessons is not included.
  const sinceMs = Math.max(current?.startedMs ?? 0, student.login?.atMs ?? 0);
  const atStepMs = isAtIt ? Math.max(0, nowMs - sinceMs) : null;
  const isStuck = atStepMs !== null && atStepMs > stuckMs;
  const steps = lab.steps.map(({ id }) => progress?.steps.get(id));
  const cells = steps.map((step, at): StepState => {
    if (step === undefined) return "new";
    if (step.doneMs !== null) return "done";
    if (at !== index) return "left";
    if (isStuck) return "stuck";
    return step.hints > 0 ? "hint" : "working";
  });
  return {
    student,
    cells,
    step: index < 0 ? null : index,
    atStepMs,
    isStuck,
    isFinished,
    doneSteps: cells.filter((cell) => cell === "done").length,
    hints: steps.reduce((sum, step) => sum + (step?.hints ?? 0), 0),
    seen: current?.seen ?? "",
    seenZh: current?.seenZh ?? "",
    broken: isAtIt ? (lab.steps[index]?.invariants?.get(current.broken ?? "") ?? null) : null,
    concern: findConcern(student, isAtIt, nowMs),
    lockSources: listLockSources(student.wrongPins, nowMs),
  };
}

function findConcern(
  { progress, login, hasLeft, lastMs, silentSinceMs }: Student,
  isAtIt: boolean,
  nowMs: number,
): Concern | null {
  if (isAtIt && silentSinceMs !== null) return { kind: "silent", forMs: nowMs - silentSinceMs };
  const forMs = nowMs - lastMs;
  if (login === null || forMs <= idleMsMax) return null;
  if (isAtIt) return { kind: "idle", forMs };
  return progress.current === null && !hasLeft ? { kind: "not-begun", forMs } : null;
}

function findProgress({ progress }: Student, { id }: BoardLab): LabProgress | undefined {
  return progress.labs.get(id);
}

function getStepDurations(progress: LabProgress | undefined, step: string): number[] {
  const { startedMs = 0, doneMs = null } = progress?.steps.get(step) ?? {};
  return doneMs === null ? [] : [Math.max(0, doneMs - startedMs)];
}

/** Returns the median. For an even count, that is the lower of the two middle values. */
function median(values: readonly number[]): number | null {
  return values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? null;
}
