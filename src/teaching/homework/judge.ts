/** Judges a topology by a lab's checks, from one report of `storm-lab check` for each input. */

import { pluralize } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import type { Run } from "../lab-engine/parts/index.ts";
import type { CheckReport, PropertyName } from "../topology-check/index.ts";
import { type Failure, isUnfinished, type JudgedReport } from "./check-output.ts";
import {
  describeDifference,
  describeMissingResult,
  findInitialResult,
  findLabResult,
  findResult,
  isEmptyResult,
} from "./compare-results.ts";
import type { CheckName, Homework } from "./homework-file.ts";
import { explainIgnoredInput } from "./input-dependence.ts";
import { explainBypassedStream, explainUnrelatedResult } from "./record-dependence.ts";

export interface Judgement {
  /** Why the topology failed to finish on some input. Null if it finished on all. */
  readonly failure: Failure | null;
  /** One for each check of the lab. */
  readonly checks: readonly CheckResult[];
}

export interface CheckResult {
  readonly name: CheckName;
  /** A check holds only if it holds on every input. */
  readonly verdict: CheckReport["verdict"];
  /** The fraction of the inputs on which the check holds, from 0 to 1. Null if that is unknown for some input. */
  readonly share: number | null;
  /** `wrong-result`, `no-result`, `input-ignored`, or a cause from `check`. Null if no report shows a mistake. */
  readonly cause: string | null;
  /** The input that the sentence is about. Null means all of them. */
  readonly input: string | null;
  readonly sentence: Text;
  /** The shortest failing run, if there is one. */
  readonly run: Run | null;
}

/** Runs `storm-lab check` on the input with this name. */
export type CheckInput = (input: string) => Promise<JudgedReport | Failure>;

/** Further runs without faults, which show whether a wrong result depends on the input at all. */
export interface InputProbe {
  /** The name of an input that is not graded. Null means that there is none. */
  readonly spareInput: string | null;
  readonly checkInput: CheckInput;
}

type Task = Pick<Homework, "result" | "key" | "checks">;

/** A task with the right result for each input. `reports` has those of the solution, if it has run. */
interface SolvedTask {
  readonly homework: Task;
  readonly expected: ReadonlyMap<string, ResultValue>;
  readonly reports?: ReadonlyMap<string, JudgedReport>;
}

/** The properties that each check requires. Even `result` must hold with several tasks per component. */
const neededProperties: Readonly<Record<CheckName, readonly PropertyName[]>> = {
  result: ["same-in-parallel"],
  replay: ["same-in-parallel", "acked-or-failed", "nothing-lost"],
  "at-least-once": ["same-in-parallel", "acked-or-failed", "nothing-lost"],
  "exactly-once": ["same-in-parallel", "acked-or-failed", "nothing-lost", "nothing-twice"],
};

/** What each check asks for. */
export const checkTitles: Readonly<Record<CheckName, Text>> = {
  result: { en: "correct result, even in parallel", zh: "结果正确，并行时也一样" },
  replay: { en: "every lost tuple is replayed", zh: "丢失的 tuple 都会重发" },
  "at-least-once": { en: "no data is lost after a fault", zh: "出故障也不丢数据" },
  "exactly-once": { en: "no data is lost or counted twice after a fault", zh: "出故障后不丢数据，也不重复计算" },
};

/** Why a check does not hold on one input. */
type Problem = Pick<CheckResult, "verdict" | "cause" | "sentence" | "run">;

interface CheckedInput {
  readonly input: string;
  readonly right: ResultValue;
  readonly report: JudgedReport | Failure;
}

/**
 * Judges each input separately against its result in `expected`. The teacher must review a topology that ignores its
 * input, computes something else, or gets its result without the tuples, since its guarantee proves nothing.
 */
export async function judgeTopology(
  { homework, expected, reports }: SolvedTask,
  checkInput: CheckInput,
  probe: InputProbe | null = null,
): Promise<Judgement> {
  const inputs: CheckedInput[] = [];
  for (const [input, right] of expected) inputs.push({ input, right, report: await checkInput(input) });
  const withResult = inputs.filter(({ right }) => !isEmptyResult(right));
  const isPrecomputed =
    withResult.length > 0 && withResult.every(({ report }) => isCompleteAtStart(report, homework.result));
  const doubt: Problem | null = isPrecomputed
    ? { verdict: "unknown", cause: null, sentence: describePrecomputed(homework.result), run: null }
    : null;
  const checks = homework.checks.map(({ name }): CheckResult => {
    const problems = inputs.flatMap((each) => {
      const problem = judgeInput(homework, name, each) ?? doubt;
      return problem === null ? [] : [{ ...problem, input: each.input }];
    });
    const undecided = problems.find(({ verdict }) => verdict === "unknown");
    if (undecided !== undefined) return { name, share: null, ...undecided };
    if (problems[0] !== undefined) return { name, share: 1 - problems.length / inputs.length, ...problems[0] };
    return {
      name,
      verdict: "holds",
      share: 1,
      cause: null,
      input: null,
      sentence: describeRuns(name, inputs),
      run: null,
    };
  });
  const failures = inputs.flatMap(({ report }) => ("kind" in report ? [report] : []));
  // An exceeded limit is reported before an error, since the teacher can raise the limit.
  const failure = failures.find(isUnfinished) ?? failures.find(({ kind }) => kind !== "error") ?? failures[0] ?? null;
  const isEarned = ({ name, share }: CheckResult) => name !== "result" && share !== null && share > 0;
  const ignored = checks.some(isEarned) ? await findIgnoredInput(homework, inputs, probe) : null;
  if (ignored !== null && "kind" in ignored) return toUndecidedJudgement(homework, ignored);
  const controls = inputs.flatMap(({ input, report }) => {
    const own = "kind" in report ? undefined : report.control;
    const solution = reports?.get(input)?.control;
    return own === undefined || solution === undefined ? [] : [{ own, solution }];
  });
  const sentence = ignored ?? explainBypassedStream(controls);
  if (sentence === null) return { failure, checks };
  const withheld = {
    verdict: "unknown",
    // A topology that only seems to bypass the stream may have an unusual design, so its cells stay empty.
    share: ignored === null ? null : 0,
    cause: "input-ignored",
    input: null,
    sentence,
    run: null,
  } as const;
  return { failure, checks: checks.map((check) => (isEarned(check) ? { ...check, ...withheld } : check)) };
}

/** Returns why a wrong result earns no guarantee, or the failure of a run that did not finish. */
async function findIgnoredInput(
  homework: Task,
  inputs: readonly CheckedInput[],
  probe: InputProbe | null,
): Promise<Text | Failure | null> {
  const observations = inputs.flatMap(({ input, right, report }) => {
    const actual = "kind" in report ? undefined : findLabResult(report.outcome, homework, right);
    return actual === undefined ? [] : [{ input, right, actual }];
  });
  const failures: Failure[] = [];
  const sentence = await explainIgnoredInput(
    observations,
    probe && {
      spareInput: probe.spareInput,
      run: async (input, expected) => {
        const report = await probe.checkInput(input);
        if (!("kind" in report)) return findLabResult(report.outcome, homework, expected);
        failures.push(report);
        return undefined;
      },
    },
  );
  return sentence ?? failures.find(isUnfinished) ?? explainUnrelatedResult(observations);
}

/** Returns the judgement of a submission that could not be read or checked. Its points are left blank. */
export function toUndecidedJudgement({ checks }: Pick<Homework, "checks">, failure: Failure): Judgement {
  return { failure, checks: checks.map(({ name }) => ({ name, share: null, input: null, ...toProblem(failure) })) };
}

/** Returns the check's explanation, prefixed with the name of the input. */
export function describeCheck({ input, sentence }: CheckResult): Text {
  return input === null ? sentence : { en: `${input}: ${sentence.en}`, zh: `${input}：${sentence.zh}` };
}

/**
 * Judges one check on one input. A guarantee is judged against the student's own fault-free result. That result must
 * also be correct if the lab has no separate `result` check.
 */
function judgeInput({ result, key, checks }: Task, check: CheckName, { right, report }: CheckedInput): Problem | null {
  if ("kind" in report) return toProblem(report);
  const fail = (cause: string, sentence: Text): Problem => ({ verdict: "fails", cause, sentence, run: null });
  const actual = findLabResult(report.outcome, { result, key }, right);
  if (actual === undefined) return fail("no-result", describeMissingResult(report.outcome, result));
  // A missing ack causes endless replays. Ignore the duplicates here, so that only the guarantee loses points.
  const excusesReplays = check === "result" && checks.length > 1 && hasEndedAtBadAck(report);
  const difference =
    (excusesReplays
      ? describeDifference(result, omitRepeats(right), omitRepeats(actual))
      : describeDifference(result, right, actual)) ??
    (typeof key === "number" ? describeSlowInput(report, result) : null);
  // An empty result earns no guarantee, although it trivially loses nothing.
  if (difference !== null && isEmptyResult(actual)) return fail("no-result", difference);
  if (difference !== null && (check === "result" || checks[0]?.name !== "result"))
    return fail("wrong-result", difference);
  const problem = check === "result" && hasEndedAtBadAck(report) ? null : findProblem(report, check);
  // With a wrong result, an undecided guarantee fails. This spares the teacher a review of untouched starters.
  return difference !== null && problem?.verdict === "unknown" ? fail("wrong-result", difference) : problem;
}

/** Reports a result that changes when the input arrives more slowly, as when a bolt resets its totals on each tick. */
function describeSlowInput({ compared }: JudgedReport, name: string): Text | null {
  if (!compared.some(({ dependsOn }) => dependsOn === "time")) return null;
  return {
    en: `The final values of "${name}" depend on timing: they change when the same input arrives more slowly.`,
    zh: `“${name}”的最终值与时序有关：同样的输入到达得较慢时，结果会发生变化。`,
  };
}

function toProblem({ kind, sentence }: Failure): Problem {
  return { verdict: kind === "files" || kind === "unfinished" ? "unknown" : "fails", cause: null, sentence, run: null };
}

/** Returns true if `check` skipped the parallel runs because a missing or early ack kept the first run from ending. */
function hasEndedAtBadAck({ properties }: JudgedReport): boolean {
  return (
    properties.some(({ name, runs }) => name === "same-in-parallel" && runs === 0) &&
    properties.some(({ findings }) => findings.some(({ cause }) => cause === "missing-ack" || cause === "early-ack"))
  );
}

function omitRepeats(result: ResultValue): ResultValue {
  return Array.isArray(result) ? [...new Map(result.map((item) => [JSON.stringify(item), item])).values()] : result;
}

function isCompleteAtStart(report: JudgedReport | Failure, name: string): boolean {
  if ("kind" in report) return false;
  const initial = findInitialResult(report.outcome, name);
  return initial !== undefined && describeDifference(name, findResult(report.outcome, name) ?? null, initial) === null;
}

function describeRuns(check: CheckName, inputs: readonly CheckedInput[]): Text {
  const properties = inputs.flatMap(({ report }) => ("kind" in report ? [] : report.properties));
  const decisive = properties.filter(({ name }) => name === neededProperties[check].at(-1));
  // Count at least the one run that produced the result, even if there were no parallel runs.
  const count = decisive.reduce((sum, { runs }) => sum + Math.max(1, runs), 0);
  const names = inputs.map(({ input }) => input).join(", ");
  return { en: `Passed in ${pluralize(count, "run")} on ${names}.`, zh: `在 ${names} 上的 ${count} 次运行中都成立。` };
}

function describePrecomputed(name: string): Text {
  return {
    en: `"${name}" is complete before the first tuple arrives. A streaming program must compute its result from the tuples.`,
    zh: `第一个 tuple 到达之前，“${name}”就已完整。流处理程序应根据 tuple 计算结果。`,
  };
}

function findProblem({ properties }: JudgedReport, check: CheckName): Problem | null {
  const needed = neededProperties[check].map((name) => properties.find((property) => property.name === name));
  const unexplained = { en: "The check did not report a reason.", zh: "检查没有给出原因。" };
  const failed = needed.find((property) => property?.verdict === "fails");
  const [finding] = failed?.findings ?? [];
  if (failed !== undefined)
    return {
      verdict: "fails",
      cause: finding?.cause ?? "unknown",
      sentence: finding?.sentence ?? unexplained,
      run: finding?.run ?? null,
    };
  const at = needed.findIndex((property) => property?.verdict !== "holds");
  return at < 0 ? null : { verdict: "unknown", cause: null, sentence: needed[at]?.reason ?? unexplained, run: null };
}
