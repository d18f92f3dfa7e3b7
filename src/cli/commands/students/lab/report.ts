/** `storm-lab lab report` writes the report that a student hands in after a lab. */

import { type StormLabError, suggestCommand } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import { findSshLogin } from "../../../../runtime/index.ts";
import { reportPaths } from "../../../../teaching/lab-engine/index.ts";
import { collectLabReport, listGaps, writeLabReport } from "../../../../web/lab-report/index.ts";
import { version } from "../../administrators/version.ts";
import { getCommandTranslator, warn } from "../../shared/texts.ts";
import {
  createSession,
  getCurrentSession,
  type LabContext,
  labNoneError,
  loadLabTexts,
  printLabResult,
} from "./lab-context.ts";

const texts = {
  print: {
    en: "Open it in a browser to print it or save it as a PDF.",
    zh: "用浏览器打开后即可打印或另存为 PDF。",
  },
  addName: {
    en: "To fill in your name and student number, add --name and --number.",
    zh: "加上 --name 和 --number，可以填入你的姓名和学号。",
  },
  addSummary: {
    en: "To include your conclusions, write them in {file} and run this command again.",
    zh: "把实验总结写在 {file} 里，再运行一次这条命令，总结就会加入报告。",
  },
} as const satisfies Catalogue;

interface ReportInput {
  readonly args: { readonly lab: string | undefined };
  readonly options: { readonly name: string | undefined; readonly number: string | undefined };
}

/** Writes the report into the lab's folder, or into the working directory if that folder is missing. */
export async function runReport(labContext: LabContext, { args, options }: ReportInput): Promise<void> {
  const { context, runtime, catalog } = labContext;
  const { lab, progress } =
    args.lab === undefined ? getCurrentSession(labContext) : createSession(labContext, await catalog.resolve(args.lab));
  if (progress === null) throw notStartedError(lab.number);
  const { language } = context.globals;
  const text = (await loadLabTexts(labContext, lab))[language];
  const { name = "", number = "", className = "" } = labContext.student ?? {};
  const student = { name: options.name ?? name, number: options.number ?? number, className };
  const report = await collectLabReport(runtime, { lab, text, progress, student, version, language });
  const hasFolder = report.changes !== null;
  const { file, kept } = await writeLabReport(runtime, report, hasFolder ? progress.folder : resolve());
  for (const gap of listGaps(report)) warn(context, gap);
  const t = createTranslator(texts, language);
  const lines = [
    ...(kept.length === 0 ? [] : [labContext.t("kept", { files: kept.join(", ") })]),
    labContext.t("wrote", { file }),
    t("print"),
    ...(findSshLogin(process.env) === null ? [] : [getCommandTranslator(context)("copyFromLogin")]),
    ...(student.name === "" || student.number === "" ? [t("addName")] : []),
    ...(hasFolder && report.summary === ""
      ? [t("addSummary", { file: `${progress.folder}/${reportPaths.summary}` })]
      : []),
  ];
  printLabResult(labContext, `${lines.join("\n")}\n`, { type: "lab-report", file, kept, ...report });
}

function notStartedError(number: number): StormLabError {
  return labNoneError({
    what: { en: `no progress found for lab ${number} on this computer`, zh: `这台电脑上没有实验 ${number} 的进度` },
    why: {
      en: "you have not started the lab, or you did it on another computer; joining your class restores your work",
      zh: "你还没有开始这个实验，或者是在另一台电脑上做的；加入课堂后，你的进度会恢复",
    },
    hint: suggestCommand(`storm-lab lab start ${number}`),
  });
}
