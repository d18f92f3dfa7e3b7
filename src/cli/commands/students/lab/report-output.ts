/** What the two kinds of `lab report` share: how they write a report, and the lines that they print afterwards. */
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import { findSshLogin, type Runtime } from "../../../../runtime/index.ts";
import type { Student } from "../../../../web/lab-report/index.ts";
import type { CommandContext } from "../../../command.ts";
import { getCommandTranslator } from "../../shared/texts.ts";
import type { LabContext } from "./lab-context.ts";

const texts = {
  print: {
    en: "Open it in a browser to print it or save it as a PDF.",
    zh: "用浏览器打开后即可打印或另存为 PDF。",
  },
  addName: {
    en: "To fill in your name and student number, add --name and --number.",
    zh: "加上 --name 和 --number，可以填入你的姓名和学号。",
  },
} as const satisfies Catalogue;

/** A report has the student's name and answers, so other accounts cannot read it, unlike the lab's other files. */
export function openReportRuntime(context: CommandContext): Runtime {
  return context.openRuntime({ name: "report", level: "error", keepsFilesPrivate: true });
}

/** The page is the last of `files`. `kept` has the earlier files that were moved aside. */
export function listReportLines(
  labContext: LabContext,
  student: Student,
  files: readonly string[],
  kept: readonly string[],
): string[] {
  const { context } = labContext;
  const t = createTranslator(texts, context.globals.language);
  return [
    ...(kept.length === 0 ? [] : [labContext.t("kept", { files: kept.join(", ") })]),
    ...files.map((file) => labContext.t("wrote", { file })),
    t("print"),
    ...(findSshLogin(process.env) === null ? [] : [getCommandTranslator(context)("copyFromLogin")]),
    ...(student.name === "" || student.number === "" ? [t("addName")] : []),
  ];
}
