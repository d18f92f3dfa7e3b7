/** `storm-lab class export` writes the class as a table for a spreadsheet. */

import { formatResultsCsv, formatStepsCsv } from "../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import type { classCommand } from "../class.ts";
import { requireNewFile } from "../new-file.ts";
import { loadBoardLabs, openClassRuntime, requireServedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runExport(
  context: CommandContext,
  input: SubcommandInput<typeof classCommand, "export">,
): Promise<void> {
  const { stdout, globals } = context;
  const t = getClassTranslator(globals.language);
  const runtime = openClassRuntime(context);
  if (input.options.to !== undefined) await requireNewFile(input.options.to);
  const { students } = await requireServedClass(runtime);
  const isAnonymous = input.options.anonymous;
  const tableOf = input.options.steps ? formatStepsCsv : formatResultsCsv;
  const table = tableOf(students, await loadBoardLabs(runtime, globals.language), (student) =>
    isAnonymous ? t("student", { number: students.indexOf(student) + 1 }) : student.name,
  );
  if (input.options.to === undefined) stdout.write(table);
  else {
    const file = input.options.to;
    await runtime.fs.writeFile(file, new TextEncoder().encode(table));
    stdout.write(`${t("wrote", { file })}\n`);
  }
}
