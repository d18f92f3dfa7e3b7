/**
 * Detects a topology that ignores its input. A program that reliably delivers a fixed or random answer must not earn
 * the points of a guarantee.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import { describeDifference, isEmptyResult } from "./compare-results.ts";

/** A topology's result on one input, with the expected one. */
export interface Observation {
  readonly input: string;
  readonly right: ResultValue;
  readonly actual: ResultValue;
}

export interface ExtraRuns {
  /** The name of a further input, for a lab with only one hidden input. Null means that there is none. */
  readonly spareInput: string | null;
  /** Runs the topology without faults. Returns undefined if it gives no result. */
  run(input: string, expected: ResultValue): Promise<ResultValue | undefined>;
}

/** Returns an explanation if the topology ignores its input, or else null. Only a wrong result causes extra runs. */
export async function explainIgnoredInput(
  observations: readonly Observation[],
  extra: ExtraRuns | null,
): Promise<Text | null> {
  const wrong = observations.filter(({ right, actual }) => !isSame(right, actual));
  const [first] = wrong;
  if (first === undefined || isEmptyResult(first.actual)) return null;
  const other = observations.find(({ right }) => !isSame(right, first.right));
  if (other !== undefined && observations.every(({ actual }) => isSame(actual, first.actual)))
    return describeFixed(first.input, other.input);
  if (extra === null || wrong.length < observations.length) return null;
  if (other === undefined && extra.spareInput !== null) {
    const spare = await extra.run(extra.spareInput, first.actual);
    if (spare !== undefined && isSame(spare, first.actual)) return describeFixed(first.input, extra.spareInput);
  }
  const repeated = await extra.run(first.input, first.actual);
  if (repeated === undefined || isSame(repeated, first.actual)) return null;
  return {
    en: `The input does not determine the result, so the guarantee earns no points: two runs on ${first.input} gave different results.`,
    zh: `结果不是由输入决定的，所以这项保证不得分：在 ${first.input} 上的两次运行得到了不同的结果。`,
  };
}

function isSame(a: ResultValue, b: ResultValue): boolean {
  return describeDifference("", a, b) === null;
}

function describeFixed(one: string, other: string): Text {
  return {
    en:
      `The result does not depend on the input, so the guarantee earns no points: it is the same for ${one} and ` +
      `${other}. The program must compute its result from the file given as its first argument.`,
    zh: `结果与输入无关，所以这项保证不得分：${one} 和 ${other} 得到的结果相同。程序必须根据第一个参数指定的文件算出结果。`,
  };
}
