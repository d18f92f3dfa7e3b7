/** `storm-lab lab report` writes the report that a student hands in after a lab. */

import { exitCodes, type StormLabError, suggestCommand } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import { reportPaths } from "../../../../teaching/lab-engine/index.ts";
import { collectLabReport, listGaps, writeLabReport } from "../../../../web/lab-report/index.ts";
import { version } from "../../administrators/version.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { warn } from "../../shared/texts.ts";
import type { TrialValues } from "../../topology/check/read-trial.ts";
import { trialOptions } from "../../topology/check/trial-options.ts";
import { findGivenFlag } from "../../topology/language-options.ts";
import {
  createSession,
  getCurrentSession,
  type LabContext,
  labNoneError,
  loadLabTexts,
  printLabResult,
} from "./lab-context.ts";
import { listReportLines, openReportRuntime } from "./report-output.ts";

const texts = {
  addSummary: {
    en: "To include your conclusions, write them in {file} and run this command again.",
    zh: "把实验总结写在 {file} 里，再运行一次这条命令，总结就会加入报告。",
  },
} as const satisfies Catalogue;

interface ReportInput {
  readonly args: { readonly lab: string | undefined; readonly args: readonly string[] };
  readonly options: TrialValues & { readonly name: string | undefined; readonly number: string | undefined };
}

/** Writes the report into the lab's folder, or into the working directory if that folder is missing. */
export async function runReport(labContext: LabContext, input: ReportInput): Promise<number> {
  const { args, options } = input;
  const { context, runtime, catalog } = labContext;
  const { name = "", number = "", className = "" } = labContext.student ?? {};
  const student = { name: options.name ?? name, number: options.number ?? number, className };
  if (args.lab !== undefined && (await catalog.isOtherPath(args.lab)))
    return (await import("./project-report.ts")).runProjectReport(labContext, student, args.lab, args.args, input);
  refuseProjectInput(args.args, options);
  const { lab, progress } =
    args.lab === undefined ? getCurrentSession(labContext) : createSession(labContext, await catalog.resolve(args.lab));
  if (progress === null) throw notStartedError(lab.number);
  const { language } = context.globals;
  const text = (await loadLabTexts(labContext, lab))[language];
  const report = await collectLabReport(runtime, { lab, text, progress, student, version, language });
  const hasFolder = report.changes !== null;
  const folder = hasFolder ? progress.folder : resolve();
  const { file, kept } = await writeLabReport(openReportRuntime(context), report, folder);
  for (const gap of listGaps(report)) warn(context, gap);
  const t = createTranslator(texts, language);
  const lines = [
    ...listReportLines(labContext, student, [file], kept),
    ...(hasFolder && report.summary === ""
      ? [t("addSummary", { file: `${progress.folder}/${reportPaths.summary}` })]
      : []),
  ];
  printLabResult(labContext, `${lines.join("\n")}\n`, { type: "lab-report", file, kept, ...report });
  return exitCodes.done;
}

function refuseProjectInput([arg]: readonly string[], values: TrialValues): void {
  const given = arg ?? findGivenFlag(trialOptions, values);
  if (given === undefined) return;
  throw badOptionError("lab report", given, {
    en: "a lab without further arguments, or an existing project such as ./my-project",
    zh: "不带其他参数的实验，或者一个已存在的项目，例如 ./my-project",
  });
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
