/** Builds the verdicts of checks. This code is pure. */

import type { RunProblem } from "../../software/lab-folders.ts";
import { findErrorCode } from "./error-text.ts";
import type { Observation, Reason } from "./expected-failure.ts";
import type { StepResult } from "./lab.ts";

/** Whether a step is done, and what its check has seen. */
export type StepVerdict = Omit<StepResult, "expected" | "where">;

/** Returns the verdict on a step that is not done, with its reason and what the check has seen. */
export function refuse(
  ...seen: [seen: Observation] | [en: string, zh: string] | [reason: Reason, en: string, zh: string]
): StepVerdict {
  if (seen.length === 3) return { met: false, seen: { reason: seen[0], en: seen[1], zh: seen[2] } };
  return { met: false, seen: seen.length === 1 ? seen[0] : { en: seen[0], zh: seen[1] } };
}

/** Returns what a check reports when `cluster.findTopology(name)` is null. Its reason is `not-running`. */
export function describeNotRunning(name: string): Observation {
  return { reason: "not-running", en: `topology "${name}" is not running`, zh: `topology“${name}”没有在运行` };
}

/** Returns the verdict on a step whose topology may still catch up with its input. Adds the reason `behind`. */
export function reportBehind(seen: Observation): StepVerdict {
  return {
    met: false,
    seen: { ...seen, reason: [seen.reason, "behind"] },
    waitsFor: { en: "waiting for your topology", zh: "正在等待你的 topology" },
  };
}

/**
 * Adds the error or warning of the student's run, unless the step is done. A fatal error replaces what the check has
 * seen, because the check would draw wrong conclusions from a run that was cut short. The added reasons are
 * `run-fatal`, `run-exception` or `run-warning`, and the error code if there is one.
 */
export function withRunProblem(verdict: StepVerdict, problem: RunProblem | null): StepVerdict {
  const { met, seen } = verdict;
  if (met || problem === null) return verdict;
  const reason = [`run-${problem.severity}`, findErrorCode(problem.en)];
  if (problem.severity === "fatal") return refuse(reason, problem.en, problem.zh);
  return {
    ...verdict,
    seen: { reason: [seen.reason, reason], en: `${seen.en}; ${problem.en}`, zh: `${seen.zh}；${problem.zh}` },
  };
}
