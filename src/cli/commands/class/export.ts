/** `storm-lab class export` writes the class as a table for a spreadsheet. */
import { formatResultsCsv, formatStepsCsv } from "../../../teaching/classroom/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { requireNewFile } from "../new-file.ts";
import { loadBoardLabs, openClassRuntime, requireServedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runExport(context: CommandContext, input: CommandInput): Promise<void> {
  const { stdout, globals } = context;
  const t = getClassTranslator(globals.language);
  const runtime = openClassRuntime(context);
  if (input.options.to !== undefined) await requireNewFile(String(input.options.to));
  const { students } = await requireServedClass(runtime);
  const isAnonymous = input.options.anonymous === true;
  const tableOf = input.options.steps === true ? formatStepsCsv : formatResultsCsv;
  const table = tableOf(students, await loadBoardLabs(runtime, globals.language), (student) =>
    isAnonymous ? t("student", { number: students.indexOf(student) + 1 }) : student.name,
  );
  if (input.options.to === undefined) stdout.write(table);
  else {
    const file = String(input.options.to);
    await runtime.fs.writeFile(file, new TextEncoder().encode(table));
    stdout.write(`${t("wrote", { file })}\n`);
  }
}
