/** Prints the doctor's findings, each with its cause, location and fix. */

import { type FileVerdict, isCondition } from "../../../../../provision/doctor/index.ts";
import { escapeControls } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import { fillStoredText, type Language } from "../../../../platform/i18n/index.ts";
import { describeProblem, type Problem, problemTexts } from "../../../../storm/health/index.ts";
import { needsAttention } from "../../../../storm/health/report.ts";
import { adaptAdvice } from "../../../advice.ts";
import type { CommandContext } from "../../../command.ts";
import { renderSeverityMark } from "../../shared/problem-lines.ts";
import { type DoctorTranslator, doctorMessages } from "./doctor-texts.ts";

/** Shortens paths below the current folder. */
function formatText(text: string): string {
  const here = `${resolve()}/`;
  return adaptAdvice(escapeControls(here === "//" ? text : text.replaceAll(here, "")));
}

export function showVerdicts({ stdout }: CommandContext, verdicts: readonly FileVerdict[], t: DoctorTranslator): void {
  for (const { file, kind, version, apache, causes } of verdicts) {
    const program = kind === "zoo.cfg" ? `Apache ZooKeeper ${version ?? "3.9"}` : `Apache Storm ${version ?? "2.8"}`;
    const conditions = causes
      .filter(isCondition)
      .map(({ id, values }) => fillStoredText(doctorMessages[`if-${id}`], values)[t.language])
      .join(t("and"));
    const isTemplate =
      apache === "fails" && causes.every(({ effect, id }) => effect !== "fails" || id === "template-variable");
    stdout.write(`${formatText(t(isTemplate ? "template" : apache, { file, program, conditions }))}\n`);
  }
  if (verdicts.length > 0) stdout.write("\n");
}

/** Converts a problem to the fields that the doctor prints. */
export function toFindingJson(problem: Problem, language: Language) {
  const { code, severity, subject, what, next } = describeProblem(problem);
  const why = problemTexts[problem.code].why[language];
  const fix = (next ?? { en: "no action is needed", zh: "无需处理" })[language];
  return { code, severity, subject, what: what[language], why, where: problem.where ?? problem.on ?? "localhost", fix };
}

export function showFindings(
  context: CommandContext,
  problems: readonly Problem[],
  t: DoctorTranslator,
  allClear: "well" | "noFirewall" = "well",
): void {
  const { stdout } = context;
  const open = problems.filter(({ severity }) => needsAttention(severity));
  if (open.length === 0) stdout.write(`${renderSeverityMark(context, null)} ${t(allClear)}\n`);
  let lastWhy: string | null = null;
  for (const { code, severity, what, why, where, fix } of problems.map((each) => toFindingJson(each, t.language))) {
    stdout.write(`${renderSeverityMark(context, severity)} ${code} ${formatText(what)}\n`);
    if (!needsAttention(severity)) continue;
    const lines = [
      [t("why"), why],
      [t("seen"), where],
      [t("fix"), fix],
    ] as const;
    for (const [label, text] of lines.slice(why === lastWhy ? 1 : 0))
      stdout.write(`  ${stdout.style("dim", label)}  ${formatText(text)}\n`);
    lastWhy = why;
  }
  const errors = problems.filter(({ severity }) => severity === "error").length;
  if (open.length > 1) stdout.write(`\n${t("summary", { errors, warnings: open.length - errors })}\n`);
}
