/** `storm-lab class export` writes the class as a table for a spreadsheet. */

import { encodeTable, formatResultsCsv, formatStepsCsv, readMarks } from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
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
  if (input.options.to !== undefined) await requireNewFile(input.options.to);
  const store = await requireServedClass(runtime, input.options.class);
  const labs = await loadBoardLabs(runtime, globals.language);
  const content = { students: store.rows, labs, isAnonymous: input.options.anonymous };
  const table = input.options.steps
    ? formatStepsCsv(content)
    : formatResultsCsv(content, await readMarks(runtime, store));
  if (input.options.to === undefined) stdout.write(table);
  else {
    const file = input.options.to;
    await runtime.fs.writeFile(file, encodeTable(table));
    stdout.write(`${t("wrote", { file, class: store.name })}\n`);
  }
}
