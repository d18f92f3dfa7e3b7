/** Formats the problems that the diagnosis of a cluster has found. */

import type { ClusterStatus } from "../../../../provision/index.ts";
import { rewriteCommands } from "../../../platform/base/index.ts";
import { type DescribedProblem, findRootCause, type Severity, severityMarks } from "../../../storm/health/report.ts";
import type { CommandContext } from "../../command.ts";

const colours = { error: "red", unknown: "yellow", warning: "yellow", resolved: "green", info: "dim" } as const;
const asciiMarks = { error: "!!", unknown: "??", warning: "!", resolved: "ok", info: "i" } as const;

/** Returns the symbol for a severity. A null severity means that there is no problem. */
export function renderSeverityMark({ globals, stdout }: CommandContext, severity: Severity | null): string {
  const key = severity ?? "resolved";
  return stdout.style(colours[key], (globals.ascii ? asciiMarks : severityMarks)[key]);
}

/** Returns a line for each problem, and below it a line with the next step. */
export function formatProblems(context: CommandContext, problems: readonly DescribedProblem[]): string {
  const { language } = context.globals;
  const lines = problems.flatMap(({ severity, what, next }, index) => [
    `${renderSeverityMark(context, severity)} ${what[language]}\n`,
    // Several problems in a row may have the same next step.
    next === null || next.en === problems[index + 1]?.next?.en
      ? ""
      : `  ${rewriteCommands(next, context.formatCommand)[language]}\n`,
  ]);
  return lines.join("");
}

/**
 * Returns a line for each role, for each topology that is starting, and for each problem. The problems come first if
 * one of them is a root cause.
 */
export function formatHealth(context: CommandContext, { parts, problems, topologies }: ClusterStatus): string {
  const starting = topologies
    .filter(({ isStarting }) => isStarting)
    .map(({ name }) => ({
      severity: null,
      text: { en: `${name}: workers are starting`, zh: `${name}：worker 正在启动` },
    }));
  const lines = [...parts, ...starting].map(
    ({ severity, text }) => `${renderSeverityMark(context, severity)} ${text[context.globals.language]}\n`,
  );
  const sections = [lines.join(""), formatProblems(context, problems)].filter((text) => text !== "");
  return (findRootCause(problems) === undefined ? sections : sections.toReversed()).join("\n");
}
