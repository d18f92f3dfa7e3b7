/** `storm-lab lab report PROJECT` runs experiments on a student's own project, and writes their report. */
import { escapeControls, exitCodes } from "../../../../platform/base/index.ts";
import { dirname, resolve } from "../../../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import { describeMachine } from "../../../../runtime/real/machine.ts";
import {
  type ExperimentContext,
  type ExperimentResults,
  measureFile,
} from "../../../../teaching/topology-check/index.ts";
import { type Student, summarizeExperiments, writeProjectReport } from "../../../../web/lab-report/index.ts";
import { version } from "../../administrators/version.ts";
import { ProgressLine } from "../../topology/check/progress-line.ts";
import { readTrial, type Trial, type TrialInput } from "../../topology/check/read-trial.ts";
import { checkMessages } from "../../topology/check/texts.ts";
import { type LabContext, printLabResult } from "./lab-context.ts";
import { listReportLines, openReportRuntime } from "./report-output.ts";

const texts = {
  start: {
    en: "The experiments take up to five minutes. Other busy programs on this machine would distort the figures.",
    zh: "实验最多需要五分钟。本机上其他繁忙的程序会影响测量结果。",
  },
  throughput: {
    en: "finding the maximum rate with a parallelism of {parallelism}",
    zh: "正在测量最大速率：并行度 {parallelism}",
  },
  latency: {
    en: "measuring the latency with a parallelism of {parallelism}",
    zh: "正在测量延迟：并行度 {parallelism}",
  },
} as const satisfies Catalogue;

/** A check reads fewer of a topic's records by default, but a report should show a representative result. */
const sampleTuples = 500;

export async function runProjectReport(
  labContext: LabContext,
  student: Student,
  path: string,
  args: readonly string[],
  input: TrialInput,
): Promise<number> {
  const { context, runtime } = labContext;
  const { language } = context.globals;
  const trial = await readTrial(runtime, path, args, input);
  const results = await measure(labContext, trial, input.options.yes);
  if (results === null) return exitCodes.interrupted;
  const isFolder = (await runtime.fs.stat(path))?.kind === "directory";
  const report = { ...results, student, version, language, machine: describeMachine(), atMs: runtime.clock.nowMs() };
  const folder = resolve(isFolder ? path : dirname(path));
  const { files, kept } = await writeProjectReport(openReportRuntime(context), report, folder);
  const lines = [
    ...summarizeExperiments(report).map(escapeControls),
    "",
    ...listReportLines(labContext, student, files, kept),
  ];
  printLabResult(labContext, `${lines.join("\n")}\n`, { type: "project-report", files, kept, ...report });
  return exitCodes.done;
}

/** Returns null if the command is interrupted. */
async function measure({ context }: LabContext, trial: Trial, isConfirmed: boolean): Promise<ExperimentResults | null> {
  const { language, output } = context.globals;
  const t = createTranslator(texts, language);
  const runtime = context.openRuntime({ name: "check" });
  if (output === "text") context.stderr.write(`${t("start")}\n`);
  const progress = new ProgressLine(context, runtime, createTranslator(checkMessages, language));
  const callbacks: ExperimentContext = {
    ...progress.createCheckContext(isConfirmed),
    onLoad: (measured, parallelism) => progress.showText(t(measured, { parallelism })),
  };
  const options = { ...trial.options, tuples: trial.options.tuples ?? sampleTuples };
  try {
    if (!trial.isJava) return await measureFile(runtime, trial, options, callbacks);
    progress.clear();
    const { measureJar, withJar } = await import("../../topology/check/check-java.ts");
    return await withJar(context, trial, (jar, java) => measureJar(jar, options, { ...callbacks, ...java }));
  } catch (error) {
    if (context.interrupted.aborted) return null;
    throw error;
  } finally {
    progress.clear();
  }
}
