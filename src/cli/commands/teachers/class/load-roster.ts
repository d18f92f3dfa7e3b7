/** Reads the file of `--roster`, and shows the teacher what was read. */
import { resolve } from "../../../../platform/base/paths.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import type { CommandContext } from "../../../command.ts";
import { printText } from "../../shared/texts.ts";
import { getClassTranslator } from "./texts.ts";

/** `isNumber` restricts the student numbers. Throws SL-GRADE-ROSTER. */
export async function loadRoster(
  context: CommandContext,
  { fs }: Runtime,
  file: string,
  isNumber?: (text: string) => boolean,
) {
  const { describeStudents, readRoster } = await import("../../../../teaching/homework/grading/index.ts");
  const { language } = context.globals;
  const roster = await readRoster(fs, resolve(file), isNumber);
  printText(context, `${getClassTranslator(language)("roster", { students: describeStudents(roster)[language] })}\n`);
  return roster;
}
