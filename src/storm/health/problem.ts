/** Defines the one record for a problem of any kind, and formats its message. This code is pure. */
import { type ExitCode, escapeControls, type Hint, StormLabError } from "../../platform/base/index.ts";
import { fillStoredText, localize, type Text, type TextValue, type TextValues } from "../../platform/i18n/index.ts";
import { type DescribedProblem, needsAttention, type Severity, type Subject } from "./report.ts";
import type { SafeFix } from "./safe-fix.ts";
import { problemTexts, type sharedTexts } from "./texts/problem-texts.ts";

export type ProblemCode = keyof typeof problemTexts;

/** The values that a code's message requires. A problem may have more, for the table of causes. */
export type ProblemValues<Code extends ProblemCode> = TextValues<(typeof problemTexts)[Code]["what"]> &
  Problem["values"];

export interface Problem {
  readonly code: ProblemCode;
  readonly severity: Severity;
  readonly subject: Subject;
  /** The values for the placeholders in the problem's message. */
  readonly values: Readonly<Record<string, TextValue>>;
  /** The suggested next step. Default: the hint for the problem's code. */
  readonly next?: NextStep | undefined;
  /** See `DescribedProblem.symptoms`. */
  readonly symptoms?: DescribedProblem["symptoms"];
  /** The affected machines, such as `node2, node3`. Default: this machine, or no specific one. */
  readonly on?: string | undefined;
  /** The file, process or response that shows the problem. */
  readonly where?: string | undefined;
  /** The repair that `doctor --fix` may apply. */
  readonly safe?: SafeFix | undefined;
  /** The option that selects the problem's cluster, in a list for several clusters. */
  readonly clusterOption?: string | undefined;
}

/** `hint` is the finished hint of an error. */
export type NextStep = SuggestedCommands | { readonly hint: Hint };

interface SuggestedCommands {
  /** The arguments of each suggested storm-lab command, without the cluster option. */
  readonly commands: readonly string[];
  /** A template in which `{0}`, `{1}` and so on are replaced by the commands. Default: just the first command. */
  readonly text?: Text;
}

/**
 * Creates a problem that every view can report.
 * `values` is type-checked against the message's placeholders. If `next` is a string, it is one command's arguments.
 */
export function createProblem<Code extends keyof typeof sharedTexts>(
  severity: Severity,
  code: Code,
  subject: Subject,
  values: ProblemValues<Code>,
  next?: NextStep | string,
): Problem {
  return { code, severity, subject, values, next: typeof next === "string" ? { commands: [next] } : next };
}

/** Returns a next step that is shown as it is. */
export function advise(text: string | Text): NextStep {
  return { hint: { en: localize("en", text), zh: localize("zh", text), commands: [] } };
}

/** `clusterOption` is added to suggested commands, such as `--cluster classroom`. It may be empty. */
export function describeProblem(problem: Problem, clusterOption = problem.clusterOption ?? ""): DescribedProblem {
  const { code, severity, subject, values, symptoms, on } = problem;
  const { en, zh } = fillStoredText(problemTexts[code].what, values);
  const what = escapeText(on === undefined ? { en, zh } : { en: `${on}: ${en}`, zh: `${on}：${zh}` });
  const next = needsAttention(severity) ? toNextHint(problem, clusterOption) : null;
  return { code, severity, subject, what, next, ...(symptoms && { symptoms }) };
}

/** Returns the error for a command that `problem` keeps from working. For `clusterOption`, see `describeProblem`. */
export function toProblemError(
  problem: Problem,
  clusterOption: string,
  exitCode: ExitCode,
  details = {},
): StormLabError {
  const { code } = problem;
  const { what } = describeProblem(problem, clusterOption);
  return new StormLabError({
    code,
    what,
    why: problemTexts[code].why,
    hint: toNextHint(problem, clusterOption),
    exitCode,
    details,
  });
}

function toNextHint({ code, next }: Problem, clusterOption: string): Hint {
  if (next === undefined) return { ...problemTexts[code].hint, commands: [] };
  if ("hint" in next) return { ...next.hint, ...escapeText(next.hint) };
  const commands = next.commands.map((args) => escapeControls(`storm-lab ${args} ${clusterOption}`.trimEnd()));
  const text = fillStoredText(next.text ?? { en: "{0}", zh: "{0}" }, Object.fromEntries(commands.entries()));
  return { ...escapeText(text), commands };
}

function escapeText({ en, zh }: Text): Text {
  return { en: escapeControls(en), zh: escapeControls(zh) };
}
