/** Defines a problem of a cluster's machines, which explains why daemons fail. This code is pure. */
import { fillStoredText, type Text } from "../../src/platform/i18n/index.ts";
import type { DescribedProblem, Severity } from "../../src/storm/health/index.ts";
import { hostProblemTexts } from "./texts.ts";

export interface HostProblem {
  readonly code: keyof typeof hostProblemTexts;
  readonly severity: Severity;
  /** The affected machines, such as `node2, node3`. Null means this machine. */
  readonly on: string | null;
  /** The values for the placeholders in the problem's message. */
  readonly values: Readonly<Record<string, string>>;
  /** Replaces the hint of the problem's code. */
  readonly advice?: Advice;
}

export interface Advice {
  /** The sentence that introduces the command. */
  readonly text: Text;
  /** One line for a shell on the host. */
  readonly command: string;
}

/** Returns the problem in the form that `status` shows. */
export function describeHostProblem(problem: HostProblem): DescribedProblem {
  const { code, severity, on, values } = problem;
  const { en, zh } = fillStoredText(hostProblemTexts[code].what, values);
  const what = on === null ? { en, zh } : { en: `${on}: ${en}`, zh: `${on}：${zh}` };
  return { code, severity, subject: { role: "host" }, what, next: { ...describeHostFix(problem), commands: [] } };
}

/** Returns what to do. A command comes last, so that it is easy to copy. */
export function describeHostFix({ code, advice }: HostProblem): Text {
  if (advice === undefined) return hostProblemTexts[code].hint;
  return { en: `${advice.text.en}   ${advice.command}`, zh: `${advice.text.zh}   ${advice.command}` };
}
