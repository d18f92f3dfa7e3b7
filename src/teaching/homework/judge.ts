/** Judges a topology by a lab's checks, from one report of `storm-lab check` for each input. */

import { pluralize } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import type { Run } from "../checker/index.ts";
import type { CheckReport, PropertyName } from "../topology-check/index.ts";
import type { Failure, JudgedReport } from "./check-output.ts";
import {
  describeDifference,
  describeMissingResult,
  findInitialResult,
  findResult,
  isEmptyResult,
} from "./compare-results.ts";
import type { CheckName, Homework } from "./homework-file.ts";

export interface Judgement {
  /** Why the topology did not run to its end. Every check then fails. */
  readonly failure: Failure | null;
  /** One for each check of the lab. */
  readonly checks: readonly CheckResult[];
}

export interface CheckResult {
  readonly name: CheckName;
  /** A check holds only if it holds on every input. */
  readonly verdict: CheckReport["verdict"];
  /** The input that the sentence is about. Null means all of them. */
  readonly input: string | null;
  readonly sentence: Text;
  /** The shortest failing run, if there is one. */
  readonly run: Run | null;
}

/** Runs `storm-lab check` on the input with this name. */
export type CheckInput = (input: string) => Promise<JudgedReport | Failure>;

/** A result that only one task for each component gives is not right. */
const neededProperties: Readonly<Record<CheckName, readonly PropertyName[]>> = {
  result: ["same-in-parallel"],
  "at-least-once": ["same-in-parallel", "acked-or-failed", "nothing-lost"],
  "exactly-once": ["same-in-parallel", "acked-or-failed", "nothing-lost", "nothing-twice"],
};

/** What each check asks for. */
export const checkTitles: Readonly<Record<CheckName, Text>> = {
  result: { en: "the right result, also in parallel", zh: "结果正确，并行时也一样" },
  "at-least-once": { en: "the right result, and a fault loses nothing", zh: "结果正确，出故障也不丢数据" },
  "exactly-once": {
    en: "the right result, and after a fault nothing is lost or counts twice",
    zh: "结果正确，出故障后不丢数据，也不重复计算",
  },
};

/**
 * `expected` has the right result of each input. Further inputs are not tried once every check has failed. No check holds for a topology
 * whose result is always complete before its first tuple: no fault can harm such a result, so the teacher must decide.
 */
export async function judgeTopology(
  homework: Pick<Homework, "result" | "checks">,
  expected: ReadonlyMap<string, ResultValue>,
  checkInput: CheckInput,
): Promise<Judgement> {
  const worst = new Map<CheckName, CheckResult>();
  const runs = new Map<CheckName, number>();
  /** An entry for each input whose right result is not empty. */
  const completeAtStart: boolean[] = [];
  for (const [input, right] of expected) {
    const report = await checkInput(input);
    if ("kind" in report) return toFailedJudgement(homework, report, input);
    const actual = findResult(report.outcome, homework.result);
    const difference =
      actual === undefined
        ? describeMissingResult(report.outcome, homework.result)
        : describeDifference(homework.result, right, actual);
    if (!isEmptyResult(right)) completeAtStart.push(isCompleteAtStart(report, homework.result, right));
    for (const { name } of homework.checks) {
      const problem =
        difference === null
          ? findProblem(report, name)
          : ({ verdict: "fails", sentence: difference, run: null } as const);
      const before = worst.get(name)?.verdict;
      if (problem !== null && (before === undefined || (before === "unknown" && problem.verdict === "fails")))
        worst.set(name, { name, input, ...problem });
      const last = report.properties.find((property) => property.name === neededProperties[name].at(-1));
      runs.set(name, (runs.get(name) ?? 0) + (last?.runs ?? 0));
    }
    if (homework.checks.every(({ name }) => worst.get(name)?.verdict === "fails")) break;
  }
  const isPrecomputed = completeAtStart.length > 0 && !completeAtStart.includes(false);
  const toUnbroken = (name: CheckName): CheckResult => {
    if (isPrecomputed)
      return { name, verdict: "unknown", input: null, sentence: describePrecomputed(homework.result), run: null };
    const count = runs.get(name) ?? 0;
    const inputs = [...expected.keys()].join(", ");
    const sentence = {
      en: `It held in ${pluralize(count, "run")} on ${inputs}.`,
      zh: `在 ${inputs} 上的 ${count} 次运行中都成立。`,
    };
    return { name, verdict: "holds", input: null, sentence, run: null };
  };
  return { failure: null, checks: homework.checks.map(({ name }) => worst.get(name) ?? toUnbroken(name)) };
}

export function toFailedJudgement(
  { checks }: Pick<Homework, "checks">,
  failure: Failure,
  input: string | null,
): Judgement {
  const { sentence } = failure;
  return { failure, checks: checks.map(({ name }) => ({ name, verdict: "fails", input, sentence, run: null })) };
}

/** Returns the sentence after the name of its input. */
export function describeCheck({ input, sentence }: CheckResult): Text {
  return input === null ? sentence : { en: `${input}: ${sentence.en}`, zh: `${input}：${sentence.zh}` };
}

function isCompleteAtStart({ outcome }: JudgedReport, name: string, right: ResultValue): boolean {
  const initial = findInitialResult(outcome, name);
  return initial !== undefined && describeDifference(name, right, initial) === null;
}

function describePrecomputed(name: string): Text {
  return {
    en: `"${name}" is complete before the first tuple arrives. A stream program computes its result from the tuples.`,
    zh: `第一个 tuple 还没到，"${name}" 就已经完整了。流处理程序应该根据 tuple 算出结果。`,
  };
}

function findProblem({ properties }: JudgedReport, check: CheckName): Omit<CheckResult, "name" | "input"> | null {
  const needed = neededProperties[check].map((name) => properties.find((property) => property.name === name));
  const unexplained = { en: "The check gives no reason.", zh: "检查没有给出原因。" };
  const failed = needed.find((property) => property?.verdict === "fails");
  const [finding] = failed?.findings ?? [];
  if (failed !== undefined)
    return { verdict: "fails", sentence: finding?.sentence ?? unexplained, run: finding?.run ?? null };
  const at = needed.findIndex((property) => property?.verdict !== "holds");
  return at < 0 ? null : { verdict: "unknown", sentence: needed[at]?.reason ?? unexplained, run: null };
}
