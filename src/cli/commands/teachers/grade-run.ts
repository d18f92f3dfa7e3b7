/** Runs `storm-lab grade`, and prints a line for each submission. */

import { availableParallelism, totalmem } from "node:os";
import type { BuildEvent } from "../../../java/index.ts";
import { escapeControls, getErrorMessage } from "../../../platform/base/index.ts";
import { join, resolve } from "../../../platform/base/paths.ts";
import { type Catalogue, padEnd, truncateLine } from "../../../platform/i18n/index.ts";
import { getLabHome, type Runtime } from "../../../runtime/index.ts";
import {
  describeAttempts,
  describeIsolation,
  type GradeResult,
  getPoints,
  getStatus,
  getSummary,
  gradeSubmissions,
  groupByCause,
  hasPassedInVain,
  identicalHeading,
  listIdenticalGroups,
  type Status,
} from "../../../teaching/homework/grading/index.ts";
import { createAdviceTranslator } from "../../advice.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { version } from "../administrators/version.ts";
import { printResult, printText, renderStatusMark, warn } from "../shared/texts.ts";
import { openLabCatalog } from "../students/lab/open-catalog.ts";
import { enterMarks } from "./class/enter-marks.ts";
import { findSubmissions, storeMarks } from "./class/grade-source.ts";
import { loadRoster } from "./class/load-roster.ts";
import { getClassTranslator } from "./class/texts.ts";
import type { gradeCommand } from "./grade.ts";

/** The default memory limit of a Java submission. */
const jobMb = 4096;

export const gradeMessages = {
  start: { en: "{all|submission}, {inputs} hidden {noun}.", zh: "共 {all} 份作业，{inputs} 份隐藏输入。" },
  known: { en: " {known} already graded in an earlier run.", zh: "其中 {known} 份沿用上次的成绩。" },
  solution: { en: "running the reference solution on {input}", zh: "正在用 {input} 运行参考答案" },
  remaining: { en: "about {minutes|minute} left", zh: "大约还要 {minutes} 分钟" },
  kept: {
    en: "grades.csv was edited, so your version was saved as {file}",
    zh: "grades.csv 已被修改，你的版本已另存为 {file}",
  },
  unchecked: {
    en: 'Submissions with the status "unfinished" have no points yet. Close other programs and run the command again.',
    zh: "状态为 unfinished 的作业还没有得分。请关闭其他程序，再运行同一条命令。",
  },
  review: {
    en: 'Submissions with the status "review" or "unreadable" need to be marked by hand. Unknown points are left blank in the table.',
    zh: "状态为 review 或 unreadable 的作业由你决定得分。无法确定的得分在表格里是空的。",
  },
  causes: { en: "Why points were lost:", zh: "没有得满分的原因：" },
  unlisted: {
    en: `These submissions do not match exactly one student in the roster: {names}. Include the student's number and \
name in each file name.`,
    zh: "这些作业无法对应到名单里的某一个人：{names}。请在文件名里写上正确的学号和姓名。",
  },
  unfinished: {
    en: "Run the command again to grade the pending submissions.",
    zh: "重新运行此命令可继续批改尚未评分（pending）的作业。",
  },
  files: {
    en: "table     {csv}\npage      {html}\nstudents  {students}",
    zh: "表格      {csv}\n网页      {html}\n学生报告  {students}",
  },
} as const satisfies Catalogue;

export async function runGrade(context: CommandContext, input: CommandInput<typeof gradeCommand>): Promise<void> {
  const { args, options } = input;
  const { language } = context.globals;
  const t = createAdviceTranslator(gradeMessages, language);
  const runtime = context.openRuntime({ name: "grade", level: "warn", keepsFilesPrivate: true });
  const { timeout: timeoutSecs, memory: memoryMb, sandbox, to } = options;
  let shownMinutes = 0;
  const lab = await (await openLabCatalog(runtime)).resolve(args.lab);
  if (options.mark.length > 0) return enterMarks(context, runtime, lab, input);
  const { target, source } = await findSubmissions(runtime, lab.id, input);
  const result = await gradeSubmissions(
    runtime,
    {
      ...{
        lab,
        ...source,
        ...(options.roster !== undefined && { students: await loadRoster(context, runtime, options.roster) }),
        output: resolve(to),
        roster: options.roster === undefined ? null : resolve(options.roster),
      },
      ...{ labHome: getLabHome(), version, sandbox, language, signal: context.interrupted },
      limits: {
        ...(timeoutSecs === undefined ? {} : { timeoutSecs }),
        ...(memoryMb === undefined ? {} : { memoryMb }),
      },
      jobs:
        options.jobs ??
        Math.max(1, Math.floor(Math.min(availableParallelism() / 2, totalmem() / 2 ** 20 / (memoryMb ?? jobMb)))),
    },
    {
      installStorm: () => installStormForJava(context, runtime),
      onStart: (counts) => {
        const start = t("start", { ...counts, noun: counts.inputs === 1 ? "input" : "inputs" });
        printText(
          context,
          `${start}${counts.known === 0 ? "" : t("known", counts)}\n${describeIsolation(sandbox)[language]}\n\n`,
        );
      },
      onSolution: (input) => printText(context, `${context.stdout.style("dim", t("solution", { input }))}\n`),
      onWarning: (warning) => warn(context, warning[language]),
      onGrade: (lab, grade, { done, all, remainingMs }) => {
        const { total, max } = getPoints(lab, grade);
        const status = getStatus(grade);
        const position = `${String(done).padStart(String(all).length)}/${all}`;
        const cells = [
          padEnd(escapeControls(grade.student), 16),
          `${total ?? "?"}/${max}`.padStart(5),
          status.padEnd(10),
        ];
        const line = `${cells.join("  ")} ${getSummary(grade)[language]}`.trimEnd();
        const shown = context.stdout.interactive
          ? truncateLine(line, context.stdout.columns - position.length - 5)
          : line;
        printText(context, `${position} ${renderMark(context, status)} ${shown}\n`);
        const minutes = Math.ceil(remainingMs / 60_000);
        if (minutes > 0 && minutes !== shownMinutes)
          printText(context, `${context.stdout.style("dim", t("remaining", { minutes }))}\n`);
        shownMinutes = minutes;
      },
    },
  );
  const notes = target === null ? [] : await storeMarks(runtime, target, result, getClassTranslator(language));
  printGrades(context, result, options);
  for (const note of notes) printText(context, `${note}\n`);
}

function printGrades(
  context: CommandContext,
  { homework, grades, keptTable }: GradeResult,
  { to, sandbox }: CommandInput<typeof gradeCommand>["options"],
): void {
  const t = createAdviceTranslator(gradeMessages, context.globals.language);
  const causes = groupByCause(grades);
  const causeLines = causes.map(
    ({ cause, students }) =>
      `${String(students.length).padStart(4)}  ${cause.padEnd(16)}  ${escapeControls(students.join(", "))}`,
  );
  const unlisted = grades
    .filter(({ rosterEntry }) => rosterEntry === null)
    .map(({ student }) => escapeControls(student));
  const identical = listIdenticalGroups(grades).map((names) => `  ${escapeControls(names)}`);
  const versions = grades
    .filter((grade) => (grade.attempts ?? []).length > 1 || grade.lateMs != null || hasPassedInVain(grade))
    .map((grade) => `${grade.student}  ${describeAttempts(homework, grade, context.globals.language)}`);
  const statuses = new Set(grades.map(getStatus));
  const files = { csv: join(to, "grades.csv"), html: join(to, "index.html"), students: join(to, "students") };
  const counts = [...Map.groupBy(grades, getStatus)].map(([status, { length }]) => `${length} ${status}`).join(", ");
  const lines = [
    ...(causes.length === 0 ? [] : ["", t("causes"), ...causeLines]),
    ...(identical.length === 0 ? [] : ["", identicalHeading[context.globals.language], ...identical]),
    ...(versions.length === 0 ? [] : ["", ...versions]),
    ...["", counts, t("files", files)],
    ...(keptTable === null ? [] : [t("kept", { file: keptTable })]),
    ...(statuses.has("review") || statuses.has("unreadable") ? [t("review")] : []),
    ...(statuses.has("unfinished") ? [t("unchecked")] : []),
    ...(unlisted.length === 0 ? [] : [t("unlisted", { names: unlisted.join(", ") })]),
    ...(statuses.has("pending") ? [t("unfinished")] : []),
  ];
  const rows = grades.map((grade) => {
    const { total: points, max: maxPoints } = getPoints(homework, grade);
    const checks = (grade.judgement?.checks ?? []).map(({ run: _run, ...check }) => check);
    const { number, name } = grade.rosterEntry ?? {};
    return {
      student: grade.student,
      number,
      name,
      status: getStatus(grade),
      points,
      maxPoints,
      checks,
      version: grade.attempts?.[0]?.digest,
      lateMs: grade.lateMs,
      sameAs: grade.sameAs,
    };
  });
  printResult(
    context,
    { v: 1, type: "grades", lab: homework.id, sandbox, ...files, grades: rows, causes },
    `${lines.join("\n")}\n`,
  );
}

/** Returns the symbol for a submission's status. */
function renderMark(context: CommandContext, status: Status): string {
  const { stdout, globals } = context;
  if (["review", "unreadable", "unfinished"].includes(status))
    return stdout.style("yellow", globals.ascii ? "??" : "?");
  if (status === "partial") return globals.ascii ? "+-" : "◐";
  return renderStatusMark(context, status === "passed");
}

async function installStormForJava(context: CommandContext, runtime: Runtime): Promise<void> {
  const { cacheClassesForChecks, installStorm, resolveStorm } = await import("../../../java/toolchain.ts");
  const { apacheStormVersion } = await import("../../../software/index.ts");
  const { printBuildEvent } = await import("../shared/java-output.ts");
  const labHome = getLabHome();
  const software = resolveStorm(labHome, process.env.STORM_HOME || apacheStormVersion);
  const javaContext = { runtime, labHome, onEvent: (event: BuildEvent) => printBuildEvent(context, event) };
  await installStorm(javaContext, software);
  await cacheClassesForChecks(javaContext, software).catch((error: unknown) => warn(context, getErrorMessage(error)));
  const { installCompilerLibraries } = await import("../../../java/build/index.ts");
  // A failed download is only a warning, because only submissions for old Storm versions need these libraries.
  await installCompilerLibraries(javaContext).catch((error: unknown) => warn(context, getErrorMessage(error)));
}
