/** `storm-lab class export` writes the class as a table for a spreadsheet, and the students' work as folders. */

import { formatLocalTime } from "../../../../platform/base/index.ts";
import { join, resolve } from "../../../../platform/base/paths.ts";
import {
  encodeTable,
  findByNumber,
  formatResultsCsv,
  formatStepsCsv,
  formatStudent,
  getHistory,
  readMarks,
} from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { warn } from "../../shared/texts.ts";
import { requireNewFile } from "../../topology/new-file.ts";
import type { classCommand } from "../class.ts";
import { loadBoardLabs, openClassRuntime, requireServedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runExport(
  context: CommandContext,
  input: SubcommandInput<typeof classCommand, "export">,
): Promise<void> {
  const { stdout, globals } = context;
  const t = getClassTranslator(globals.language);
  const runtime = openClassRuntime(context);
  const { to, files, anonymous } = input.options;
  if (files !== undefined && anonymous)
    throw badOptionError("--files", files, {
      en: "omitted with --anonymous, because the students' work contains their names",
      zh: "空（作业中含有姓名，不能与 --anonymous 同时使用）",
    });
  for (const path of [to, files]) if (path !== undefined) await requireNewFile(path);
  const store = await requireServedClass(runtime, input.options.class);
  const labs = await loadBoardLabs(runtime, globals.language);
  const content = { students: store.rows, labs, isAnonymous: anonymous };
  const marks = await readMarks(runtime, store);
  const table = input.options.steps ? formatStepsCsv(content) : formatResultsCsv(content, marks);
  if (files !== undefined)
    await (await import("./export-files.ts")).exportFiles(context, runtime, { store, marks }, resolve(files));
  const file = to ?? (files && join(files, "class.csv"));
  if (file === undefined) return stdout.write(table);
  await runtime.fs.writeFile(file, encodeTable(table));
  for (const student of anonymous ? [] : store.rows)
    for (const [lab, all] of marks) {
      const { late } = getHistory(student, lab, findByNumber(all, student.number)?.untilMs);
      if (late !== null)
        warn(context, t("lateAnswer", { who: formatStudent(student), lab, time: formatLocalTime(late.atMs) }));
    }
  for (const path of [to, files])
    if (path !== undefined) stdout.write(`${t("wrote", { file: path, class: store.name })}\n`);
}
