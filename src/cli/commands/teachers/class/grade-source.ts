/** Lets `storm-lab grade` read its submissions from a class, and store the marks there. */

import { wrongUsageError } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import { type ClassStore, listHandIns, saveMarks } from "../../../../teaching/classroom/index.ts";
import { type GradeResult, getPoints, getStatus } from "../../../../teaching/homework/grading/index.ts";
import type { CommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import type { gradeCommand } from "../grade.ts";
import { requireServedClass } from "./class-context.ts";

/** Returns the class, if one is involved, and the options that select the submissions. Throws SL-CLASS-NONE. */
export async function findSubmissions(
  runtime: Runtime,
  lab: string,
  { args, options }: CommandInput<typeof gradeCommand>,
) {
  const folder = args.submissions === undefined ? null : resolve(args.submissions);
  if (folder !== null && options.until !== undefined)
    throw badOptionError("--until", options.until, {
      en: "omitted for a folder, which has no receipts",
      zh: "省略的，因为文件夹里没有回执",
    });
  if (folder !== null && options.class === undefined) return { store: null, source: { submissions: folder } };
  if (options.roster !== undefined)
    throw badOptionError("--roster", options.roster, {
      en: "omitted for a class, which has its own list",
      zh: "省略的，因为课堂有自己的名单",
    });
  const store = await requireServedClass(runtime, options.class);
  const handIns = listHandIns(store, lab, options.until === undefined ? undefined : parseDeadline(options.until));
  if (folder !== null)
    return { store, source: { submissions: folder, students: handIns.map(({ rosterEntry }) => rosterEntry) } };
  if (handIns.some(({ parts }) => parts.length > 0)) return { store, source: { submissions: store.folder, handIns } };
  throw wrongUsageError({
    what: {
      en: `the class ${store.name} has no files to grade for ${lab}`,
      zh: `课堂 ${store.name} 里没有 ${lab} 的待批改文件`,
    },
    why: {
      en: "no student has handed in this lab, or none did so in time",
      zh: "没有学生提交过这个实验，或没有人按时提交",
    },
    hint: {
      en: "choose another class with --class, or name a folder of submissions",
      zh: "用 --class 选择另一个课堂，或指定作业所在的文件夹",
    },
  });
}

/**
 * Saves the marks in the class. When a folder was graded, students without a submission in it keep their marks, because
 * the folder may contain only a few late submissions.
 */
export function storeMarks(
  runtime: Runtime,
  store: ClassStore,
  { homework, grades }: GradeResult,
  isFolder: boolean,
): Promise<void> {
  const marks = grades.flatMap((grade) => {
    const status = getStatus(grade);
    if (grade.rosterEntry == null || (isFolder && status === "missing")) return [];
    return [
      { number: grade.rosterEntry.number, points: getPoints(homework, grade).total, status, isFromFolder: isFolder },
    ];
  });
  const maxPoints = homework.checks.reduce((sum, { points }) => sum + points, 0);
  return saveMarks(runtime, store, homework.id, maxPoints, marks);
}

/** Parses a deadline in local time. The deadline is the end of the given minute, or of the day if no time is given. */
function parseDeadline(text: string): number {
  const [, day, time = "23:59"] = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d))?$/.exec(text) ?? [];
  const untilMs = Date.parse(`${day}T${time}:59.999`);
  if (day !== undefined && !Number.isNaN(untilMs)) return untilMs;
  throw badOptionError("--until", text, {
    en: "like 2026-03-09 or 2026-03-09T16:00",
    zh: "2026-03-09 或 2026-03-09T16:00 这样的时间",
  });
}
