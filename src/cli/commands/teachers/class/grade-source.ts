/** Lets `storm-lab grade` read its submissions from a class, and store the marks there. */

import { wrongUsageError } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import {
  type ClassStore,
  findByNumber,
  listHandIns,
  type Mark,
  saveMarks,
} from "../../../../teaching/classroom/index.ts";
import { type GradeResult, listMarks } from "../../../../teaching/homework/grading/index.ts";
import type { CommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import type { gradeCommand } from "../grade.ts";
import { requireServedClass } from "./class-context.ts";
import type { ClassTranslator } from "./texts.ts";

interface MarkTarget extends Pick<Mark, "untilMs"> {
  readonly store: ClassStore;
  readonly source: "class" | "folder";
}

/** Returns the class that gets the marks, if any, and the options that select the submissions. Throws SL-CLASS-NONE. */
export async function findSubmissions(
  runtime: Runtime,
  lab: string,
  { args, options }: CommandInput<typeof gradeCommand>,
) {
  const folder = args.submissions === undefined ? null : resolve(args.submissions);
  if (folder !== null && options.until !== undefined)
    throw badOptionError("--until", options.until, {
      en: "omitted when grading a folder, which has no receipts",
      zh: "空（文件夹中没有回执，不能使用此选项）",
    });
  if (folder !== null && options.class === undefined) return { target: null, source: { submissions: folder } };
  if (options.roster !== undefined)
    throw badOptionError("--roster", options.roster, {
      en: "omitted when grading a class, which has its own roster",
      zh: "空（课堂已有名单，不能使用此选项）",
    });
  const deadlineMs = options.until === undefined ? undefined : parseDeadline(options.until);
  const store = await requireServedClass(runtime, options.class);
  const untilMs = Math.min(runtime.clock.nowMs(), deadlineMs ?? Number.POSITIVE_INFINITY);
  const target: MarkTarget = { store, untilMs, source: folder === null ? "class" : "folder" };
  const handIns = listHandIns(store, lab, deadlineMs);
  if (folder !== null)
    return { target, source: { submissions: folder, students: handIns.map(({ rosterEntry }) => rosterEntry) } };
  if (handIns.some(({ versions }) => versions.length > 0))
    return { target, source: { submissions: store.folder, handIns } };
  throw wrongUsageError({
    what: {
      en: `class "${store.name}" has no files to grade for ${lab}`,
      zh: `课堂“${store.name}”中没有 ${lab} 的待批改文件`,
    },
    why: {
      en: "no student handed in this lab, or none did so before the deadline",
      zh: "没有学生提交过这个实验，或没有人按时提交",
    },
    hint: {
      en: "choose another class with --class, or specify a folder of submissions",
      zh: "用 --class 选择另一个课堂，或指定作业所在的文件夹",
    },
  });
}

/** Saves the marks in the class. Returns lines that say where the class's table differs from this run's. */
export async function storeMarks(
  runtime: Runtime,
  { store, ...origin }: MarkTarget,
  { homework, grades }: GradeResult,
  t: ClassTranslator,
): Promise<string[]> {
  const results = listMarks(homework, grades, origin.source);
  const marks = await saveMarks(runtime, store, { lab: homework.id, ...origin }, results);
  const given = marks.filter(({ points }) => points !== null);
  const kept = given.filter((mark) => (findByNumber(results, mark.number) ?? mark).points !== mark.points);
  const scales = [...new Set(given.map(({ maxPoints }) => maxPoints))];
  return [
    ...kept.map(({ number, points, maxPoints }) => t("markKept", { number, mark: `${points}/${maxPoints}` })),
    ...(scales.length > 1 ? [t("mixedScales", { scales: scales.join(", ") })] : []),
    t("marksStored", { name: store.name }),
    ...(marks.some(({ status }) => status === "review" || status === "unreadable") ? [t("enterMark")] : []),
  ];
}

/** Parses a deadline in local time. The deadline is the end of the given minute, or of the day if no time is given. */
function parseDeadline(text: string): number {
  const [, day, time = "23:59"] = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d))?$/.exec(text) ?? [];
  const untilMs = Date.parse(`${day}T${time}:59.999`);
  if (day !== undefined && !Number.isNaN(untilMs)) return untilMs;
  throw badOptionError("--until", text, {
    en: "a date or time such as 2026-03-09 or 2026-03-09T16:00",
    zh: "2026-03-09 或 2026-03-09T16:00 这样的时间",
  });
}
