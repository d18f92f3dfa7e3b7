/** Builds the verdicts of checks. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import type { RunProblem } from "../../software/lab-folders.ts";
import type { StepResult } from "./lab.ts";

/** Whether a step is done, and what its check has seen. */
export type StepVerdict = Omit<StepResult, "expected" | "where">;

/** Returns the verdict on a step that is not done, with what the check has seen, in English and Chinese. */
export function refuse(...seen: [text: Text] | [en: string, zh: string]): StepVerdict {
  return { met: false, seen: seen.length === 1 ? seen[0] : { en: seen[0], zh: seen[1] } };
}

/** Returns what a check reports when `cluster.findTopology(name)` is null: `topology "words" is not running`. */
export function describeNotRunning(name: string): Text {
  return { en: `topology "${name}" is not running`, zh: `topology“${name}”没有在运行` };
}

/** Returns the verdict on a step whose topology may still catch up with its input. */
export function reportBehind(seen: Text): StepVerdict {
  return { met: false, seen, waitsFor: { en: "waiting for your topology", zh: "正在等待你的 topology" } };
}

/**
 * Adds the error or warning of the student's run, unless the step is done. A fatal error replaces what the check has
 * seen, because the check would draw wrong conclusions from a run that was cut short.
 */
export function withRunProblem(verdict: StepVerdict, problem: RunProblem | null): StepVerdict {
  const { met, seen } = verdict;
  if (met || problem === null) return verdict;
  if (problem.severity === "fatal") return refuse(problem.en, problem.zh);
  return { ...verdict, seen: { en: `${seen.en}; ${problem.en}`, zh: `${seen.zh}；${problem.zh}` } };
}
