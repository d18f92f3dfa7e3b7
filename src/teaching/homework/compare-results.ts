/** Finds a lab's result in an outcome, and says how it differs from the right one. This code is pure. */
import { escapeControls, truncateText } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isObject, type ResultObject, type ResultValue } from "../../storm/results/values.ts";
import type { JudgedReport } from "./check-output.ts";

/** Sums of fractions depend on their order in the last digits. */
const relativeTolerance = 1e-9;
const valueLengthMax = 80;

/** `name` is a published name, the id of a last bolt, or `bolt.field`, in this order. Undefined: the outcome has no such result. */
export function findResult(
  { published, tuples, fields }: JudgedReport["outcome"],
  name: string,
): ResultValue | undefined {
  const source = [published, tuples, fields].find((each) => Object.hasOwn(each, name));
  return source?.[name] as ResultValue | undefined;
}

/** Says which results the topology has in place of `name`. */
export function describeMissingResult({ published, tuples, fields }: JudgedReport["outcome"], name: string): Text {
  const names = show([published, tuples, fields].flatMap(Object.keys));
  return {
    en: `The topology does not publish "${name}", and has no last bolt with this id. It has ${names}.`,
    zh: `topology 没有发布 "${name}"，也没有这个 id 的末端 bolt。它有 ${names}。`,
  };
}

/** Names the first difference, or returns null. Tasks run side by side, so the order of a result's list does not count. */
export function describeDifference(name: string, expected: ResultValue, actual: ResultValue): Text | null {
  if (Array.isArray(expected) && Array.isArray(actual)) return compareLists(name, expected, actual);
  if (isObject(expected) && isObject(actual)) return compareMaps(name, expected, actual);
  if (isEqual(expected, actual)) return null;
  return {
    en: `${name} is ${show(actual)}, but ${show(expected)} is right.`,
    zh: `${name} 是 ${show(actual)}，正确的是 ${show(expected)}。`,
  };
}

function compareMaps(name: string, expected: ResultObject, actual: ResultObject): Text | null {
  for (const [key, value] of Object.entries(expected)) {
    if (!Object.hasOwn(actual, key)) return { en: `${name} lacks ${show(key)}.`, zh: `${name} 缺少 ${show(key)}。` };
    const [path, found] = [`${name}[${show(key)}]`, actual[key] as ResultValue];
    if (!isEqual(value, found))
      return {
        en: `${path} is ${show(found)}, but ${show(value)} is right.`,
        zh: `${path} 是 ${show(found)}，正确的是 ${show(value)}。`,
      };
  }
  const extra = Object.keys(actual).find((key) => !Object.hasOwn(expected, key));
  return extra === undefined
    ? null
    : { en: `${name} must not have ${show(extra)}.`, zh: `${name} 不应该有 ${show(extra)}。` };
}

function compareLists(name: string, expected: readonly ResultValue[], actual: readonly ResultValue[]): Text | null {
  const unmatched = Map.groupBy(actual, (item) => JSON.stringify(item));
  const inexact = expected.filter((item) => unmatched.get(JSON.stringify(item))?.pop() === undefined);
  const extra = [...unmatched.values()].flat();
  const sizes = {
    en: `${name} has ${actual.length} entries, and the right result has ${expected.length}.`,
    zh: `${name} 有 ${actual.length} 项，正确结果有 ${expected.length} 项。`,
  };
  for (const item of inexact) {
    const at = extra.findIndex((each) => isEqual(item, each));
    if (at < 0) return { en: `${sizes.en} It lacks ${show(item)}.`, zh: `${sizes.zh}缺少 ${show(item)}。` };
    extra.splice(at, 1);
  }
  const [first] = extra;
  return first === undefined
    ? null
    : { en: `${sizes.en} ${show(first)} is one too many.`, zh: `${sizes.zh}多了 ${show(first)}。` };
}

function isEqual(a: ResultValue, b: ResultValue): boolean {
  if (typeof a === "number" && typeof b === "number" && !(Number.isInteger(a) && Number.isInteger(b)))
    return Math.abs(a - b) <= relativeTolerance * Math.max(Math.abs(a), Math.abs(b));
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return a === b;
  const [entries, others] = [Object.entries(a), new Map(Object.entries(b))];
  if (Array.isArray(a) !== Array.isArray(b) || entries.length !== others.size) return false;
  return entries.every(([key, value]) => others.has(key) && isEqual(value, others.get(key) as ResultValue));
}

function show(value: ResultValue): string {
  return escapeControls(truncateText(JSON.stringify(value), valueLengthMax));
}
