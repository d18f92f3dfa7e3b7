/**
 * Defines a finding of the doctor: a code, the place where it was seen, and the fix.
 * The texts in both languages are in `texts/`.
 */
import { getErrorMessage, isStormLabError, type StormLabError } from "../../src/platform/base/index.ts";
import {
  fillStoredText,
  type Language,
  localize,
  type Text,
  type TextValue,
  type TextValues,
} from "../../src/platform/i18n/index.ts";
import { describeProblem, type Problem, type Severity, type Subject } from "../../src/storm/health/index.ts";
import { describeHostFix, type HostProblem } from "../index.ts";
import { type DoctorCode, doctorTexts } from "./texts/index.ts";

export interface Finding {
  readonly code: DoctorCode;
  readonly severity: Severity;
  /** Set if the finding comes from the health diagnosis that `status` also uses. */
  readonly subject?: Subject;
  /** True if the finding explains why the whole cluster or a whole host fails. Default: false. */
  readonly isRootCause?: boolean;
  /** The placeholder values for the finding's messages. */
  readonly values: Readonly<Record<string, TextValue>>;
  /** The file, the process or the response that shows the problem. */
  readonly where: string;
  /** A command or advice that fixes the problem. Null means that the code's default hint is shown. */
  readonly fix: string | Text | null;
  /** The fix that `--fix` may apply. It never stops a running process or deletes the user's data. */
  readonly safe: SafeFix | null;
  /** The affected machines, such as `node2`. Null means this machine, or no specific machine. */
  readonly on: string | null;
}

export type SafeFix =
  | { readonly kind: "remove-pid-file"; readonly path: string }
  | { readonly kind: "start" | "resume"; readonly cluster: string; readonly process: string }
  | { readonly kind: "start-all"; readonly cluster: string }
  /** Writes the file only if there is none. */
  | { readonly kind: "write-file"; readonly path: string; readonly text: string }
  | { readonly kind: "copy-file"; readonly from: string; readonly path: string }
  | CodeFix;

/** A fix for a topology whose code is lost. `topology` is its name, and the supervisor on `node` has a copy. */
export type CodeFix = { readonly cluster: string; readonly id: string; readonly topology: string } & (
  | { readonly kind: "restore-code"; readonly node: string }
  | { readonly kind: "forget-topology" }
);

/** A finding with its translated messages. */
export interface LocalizedFinding extends Pick<Finding, "severity" | "subject" | "where"> {
  readonly code: string;
  readonly what: string;
  readonly why: string;
  readonly fix: string;
}

/** The placeholder values that a code's messages require. A finding may add values for machine-readable output. */
export type FindingValues<Code extends DoctorCode> = TextValues<(typeof doctorTexts)[Code]["what" | "hint"]> &
  Finding["values"];

type FindingArgs<Code extends DoctorCode> = readonly [
  code: Code,
  values: FindingValues<Code>,
  where: string,
  fix?: Finding["fix"],
  safe?: SafeFix | null,
];

export function error<Code extends DoctorCode>(
  ...[code, values, where, fix = null, safe = null]: FindingArgs<Code>
): Finding {
  return { code, severity: "error", values, where, fix, safe, on: null };
}

export function warning<Code extends DoctorCode>(...parts: FindingArgs<Code>): Finding {
  return { ...error(...parts), severity: "warning" };
}

/**
 * Converts a problem to a finding. `clusterOption` selects the cluster in suggested commands, and `where` is the
 * command or file that shows the problem.
 */
export function toFinding(problem: Problem, clusterOption: string, where: string): Finding {
  const { code, severity, subject, values } = problem;
  const fix = describeProblem(problem, clusterOption).next ?? { en: "no action is needed", zh: "无需处理" };
  const finding = { code, severity, subject, values, where, fix, safe: null, on: null };
  return problem.symptoms === undefined ? finding : { ...finding, isRootCause: true };
}

/** Converts a problem of a cluster's machines to a finding. */
export function toHostFinding(problem: HostProblem): Finding {
  const { code, severity, values, on } = problem;
  return {
    code,
    severity,
    values,
    where: values.sources ?? on ?? "localhost",
    fix: describeHostFix(problem),
    safe: null,
    on,
  };
}

/** What went wrong, and what to try. Null means that the error has no hint. */
export interface ErrorText {
  readonly what: string | Text;
  readonly hint: string | Text | null;
}

/** Keeps both languages of storm-lab's own errors. */
export function toErrorText(thrown: unknown): ErrorText {
  if (!isStormLabError(thrown)) return { what: getErrorMessage(thrown), hint: null };
  const { what, hint } = thrown.messages;
  return { what, hint: { en: hint.en, zh: hint.zh } };
}

/** Merges identical findings from several machines into one finding that lists those machines. */
export function mergeFindings(found: readonly { readonly host: string; readonly finding: Finding }[]): Finding[] {
  const byText = new Map<string, { finding: Finding; hosts: string[] }>();
  for (const { host, finding } of found) {
    const text = JSON.stringify(finding);
    const same = byText.get(text) ?? { finding, hosts: [] };
    same.hosts.push(host);
    byText.set(text, same);
  }
  return [...byText.values()].map(({ finding, hosts }) => ({ ...finding, on: hosts.join(", ") }));
}

export function localizeFinding(finding: Finding, language: Language): LocalizedFinding {
  const { code, severity, subject, values, where, on } = finding;
  const fix = finding.fix === null ? null : localize(language, finding.fix);
  const fill = (part: "what" | "why" | "hint") => fillStoredText(doctorTexts[code][part], values)[language];
  const what = addHostPrefix(on, fill("what"), language);
  return { code, severity, ...(subject && { subject }), what, why: fill("why"), where, fix: fix ?? fill("hint") };
}

/** Converts the error that made a machine unreachable into a finding with the same message. */
export function localizeError({ code, messages }: StormLabError, on: string, language: Language): LocalizedFinding {
  const [what, why, fix] = [messages.what, messages.why, messages.hint].map((text) => localize(language, text));
  return {
    code,
    severity: "error",
    what: addHostPrefix(on, what ?? "", language),
    why: why ?? "",
    where: on,
    fix: fix ?? "",
  };
}

function addHostPrefix(on: string | null, text: string, language: Language): string {
  return on === null ? text : `${on}${language === "zh" ? "：" : ": "}${text}`;
}
