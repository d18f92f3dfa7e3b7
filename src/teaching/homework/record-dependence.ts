/**
 * Decides whether a guarantee says anything about the task. It does only if a lost or doubled record would change the
 * topology's result, as it changes the solution's. This needs no further run, and is pure.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import type { JudgedReport } from "./check-output.ts";
import { isEqual } from "./compare-results.ts";
import type { Observation } from "./input-dependence.ts";

/** The control runs of a topology and of the solution on the same input. */
export interface ControlPair {
  readonly own: NonNullable<JudgedReport["control"]>;
  readonly solution: NonNullable<JudgedReport["control"]>;
}

/** A spout may skip damaged lines. One that joins two streams itself emits at most half as many messages. */
const messageShareMin = 0.6;
/** A slip, such as a wrong rounding or an ignored rule, leaves at least this share of the entries nearly right. */
const nearShareMin = 1 / 3;
/** The relative error of a number that is nearly right. */
const nearTolerance = 0.2;

/** Returns an explanation if the records do not reach the result through the stream, or else null. */
export function explainBypassedStream(pairs: readonly ControlPair[]): Text | null {
  const count = (side: keyof ControlPair, what: "messages" | "changedValues") =>
    pairs.reduce((sum, pair) => sum + (pair[side][what] ?? 0), 0);
  if (count("solution", "changedValues") > 0 && pairs.every(({ own }) => own.changedValues === 0))
    return {
      en: `Losing a record would not change any value in this result, so the guarantee proves nothing. The bolts must \
compute the result from the tuples.`,
      zh: "丢失一条记录不会改变这个结果里的任何值，所以这项保证说明不了什么。结果必须由 bolt 根据 tuple 算出。",
    };
  const own = count("own", "messages");
  const needed = count("solution", "messages");
  if (own >= messageShareMin * needed) return null;
  return {
    en: `Only ${own} of ${needed} records reach the result as tuples. No fault can affect the others, so the guarantee proves nothing.`,
    zh: `${needed} 条记录里，只有 ${own} 条是通过 tuple 进入结果的。故障影响不到其余的记录，所以这项保证说明不了什么。`,
  };
}

/** Returns an explanation if the topology computes something other than what the task asks for, or else null. */
export function explainUnrelatedResult(observations: readonly Observation[]): Text | null {
  const entries = observations.flatMap(({ right, actual }) => markNearEntries(right, actual));
  const near = entries.filter((isNear) => isNear).length;
  if (near >= nearShareMin * entries.length) return null;
  return {
    en:
      "The result is not what the task asks for, so the guarantee earns no points. Correct or nearly correct entries: " +
      `${near} of ${entries.length}.`,
    zh: `这不是题目要求的结果，所以这项保证不得分：${entries.length} 项里只有 ${near} 项正确或接近正确。`,
  };
}

/** Returns, for each entry of `right`, whether `actual` has it with nearly the same numbers. */
function markNearEntries(right: ResultValue, actual: ResultValue): boolean[] {
  const isNear = (a: ResultValue, b: ResultValue | undefined) => b !== undefined && isEqual(a, b, nearTolerance);
  if (typeof right !== "object" || right === null) return [isNear(right, actual)];
  if (Array.isArray(right))
    return right.map((row) => Array.isArray(actual) && actual.some((each) => isNear(row, each)));
  const values = new Map(Object.entries(actual ?? {}));
  return Object.entries(right).map(([key, value]) => isNear(value, values.get(key)));
}
