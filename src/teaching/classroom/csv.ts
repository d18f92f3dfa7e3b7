/** Writes the class as comma-separated values. This code is pure. */
import { formatCsv } from "../../platform/base/index.ts";
import type { BoardLab } from "./board.ts";
import type { Student } from "./student.ts";

const head = [
  "student",
  "lab",
  "step",
  "step_title",
  "begun",
  "done",
  "seconds",
  "checks",
  "hints",
  "solution_shown",
  "prediction",
  "reality",
  "last_seen",
];

/**
 * Has a line for each student, and columns for each lab that somebody has begun.
 * `getName` returns the student's name on the board.
 */
export function formatResultsCsv(
  students: readonly Student[],
  labs: readonly BoardLab[],
  getName: (student: Student) => string,
): string {
  const begun = labs.filter(({ id }) => students.some(({ progress }) => progress.labs.has(id)));
  const getTitles = ({ number, steps }: BoardLab) =>
    [`steps_done_of_${steps.length}`, "minutes", "hints", "solutions_shown"].map((title) => `lab${number}_${title}`);
  const rows = students.map((student) => [
    getName(student),
    ...begun.flatMap(({ id }): (string | number)[] => {
      if (!student.progress.labs.has(id)) return ["", "", "", ""];
      const steps = [...(student.progress.labs.get(id)?.steps.values() ?? [])];
      const sum = (of: (step: (typeof steps)[number]) => number) => steps.reduce((total, step) => total + of(step), 0);
      const minutes = Math.round(sum(({ begunMs, doneMs }) => (doneMs ?? begunMs) - begunMs) / 60_000);
      return [
        sum(({ doneMs }) => Number(doneMs !== null)),
        minutes,
        sum(({ hints }) => hints),
        sum(({ solutionShown }) => Number(solutionShown)),
      ];
    }),
  ]);
  return formatCsv([["student", ...begun.flatMap(getTitles)], ...rows]);
}

/** Has a line for each step that a student has begun. */
export function formatStepsCsv(
  students: readonly Student[],
  labs: readonly BoardLab[],
  getName: (student: Student) => string,
): string {
  const rows = students.flatMap((student) =>
    labs.flatMap((lab) =>
      lab.steps.flatMap(({ id, title }) => {
        const step = student.progress.labs.get(lab.id)?.steps.get(id);
        if (step === undefined) return [];
        const { begunMs, doneMs, checks, hints, solutionShown, prediction, reality, seen } = step;
        const seconds = doneMs === null ? "" : Math.round((doneMs - begunMs) / 1000);
        const times = [begunMs, doneMs].map((ms) => (ms === null ? "" : new Date(ms).toISOString()));
        const rest = [checks, hints, solutionShown ? "yes" : "no", prediction ?? "", reality ?? "", seen ?? ""];
        return [[getName(student), lab.id, id, title, ...times, seconds, ...rest]];
      }),
    ),
  );
  return formatCsv([head, ...rows]);
}
