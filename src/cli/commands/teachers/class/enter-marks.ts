/** `storm-lab grade LAB --mark NUMBER=POINTS` enters marks by hand, and runs nothing. */
import type { Runtime } from "../../../../runtime/index.ts";
import { findByNumber, formatStudent, getHistory, readMarks, saveMarks } from "../../../../teaching/classroom/index.ts";
import { getPoints } from "../../../../teaching/homework/grading/index.ts";
import { readHomework } from "../../../../teaching/homework/index.ts";
import type { Lab } from "../../../../teaching/lab-engine/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { CommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult } from "../../shared/texts.ts";
import type { gradeCommand } from "../grade.ts";
import { requireServedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

/** Saves all marks, or none if one is invalid. Throws SL-CLASS-NONE and SL-COMMAND-VALUE. */
export async function enterMarks(
  context: CommandContext,
  runtime: Runtime,
  lab: Lab,
  { args, options }: CommandInput<typeof gradeCommand>,
): Promise<void> {
  if (args.submissions !== undefined)
    throw badOptionError("SUBMISSIONS", args.submissions, {
      en: "omitted when --mark is used",
      zh: "空（使用 --mark 时不能指定）",
    });
  const store = await requireServedClass(runtime, options.class);
  const homework = await readHomework(runtime.fs, lab.folder);
  const labPoints = homework && getPoints(homework, { student: "", judgement: null }).max;
  const before = (await readMarks(runtime, store)).get(lab.id) ?? [];
  const entered = options.mark.map((text) => {
    const { number, ...points } = parseMark(text, labPoints);
    const student = findByNumber(store.rows, number);
    if (student === undefined)
      throw badOptionError("--mark", text, {
        en: `the mark of a student in class "${store.name}"`,
        zh: `${store.name} 的学生的成绩`,
      });
    const version = findByNumber(before, number)?.version ?? getHistory(student, lab.id).versions[0]?.digest ?? null;
    return { number: student.number, name: student.name, ...points, status: "entered", version };
  });
  const origin = { lab: lab.id, source: "teacher", untilMs: runtime.clock.nowMs() } as const;
  const marks = await saveMarks(runtime, store, origin, entered.toReversed());
  const lines = entered.map((student) => {
    const mark = findByNumber(marks, student.number);
    return `${formatStudent(student)}  ${mark?.points == null ? "-" : `${mark.points}/${mark.maxPoints}`}\n`;
  });
  const stored = getClassTranslator(context.globals.language)("marksStored", { name: store.name });
  printResult(context, { v: 1, type: "class-marks", lab: lab.id, marks }, `${lines.join("")}${stored}\n`);
}

/** `labPoints` is the default maximum. It is null for a lab that has no points. */
function parseMark(text: string, labPoints: number | null) {
  const [, number = "", value, scale] = /^(.+)=(auto|[\d.]+)(?:\/([\d.]+))?$/.exec(text.normalize("NFKC")) ?? [];
  const maxPoints = Number(scale ?? labPoints);
  if (value === "auto") return { number, points: null, maxPoints: 0 };
  if (maxPoints > 0 && Number(value) <= maxPoints) return { number, points: Number(value), maxPoints };
  throw badOptionError("--mark", text, {
    en: "of the form 2023001=8/10, with points no higher than the maximum",
    zh: "2023001=8/10 这样的形式，而且得分不超过满分",
  });
}
