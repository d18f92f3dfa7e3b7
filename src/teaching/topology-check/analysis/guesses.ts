/** The heuristics that a check applies to a user's program where no experiment can decide. Any of them can be wrong. */
import { findMax } from "../../../platform/base/index.ts";
import type { ResultValue } from "../../../storm/results/values.ts";
import { limits } from "../limits.ts";
import { compareEntries, type Entries, formatValue, type Place, type Values } from "./entries.ts";

/** The minimum number of changes for a trend, because an average may rise a few times in a row by chance. */
const changesMin = 6;
/**
 * Matches text that varies between runs: dates, times, UUIDs, long numbers, Java's identity hashes and thread names,
 * and the metadata in Java's `Tuple.toString`.
 */
const volatileText = new RegExp(
  [
    String.raw`\d{4}-\d\d-\d\d[T ]?`,
    String.raw`\d{1,2}:\d\d:\d\d([.,]\d+)?Z?`,
    String.raw`\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b`,
    String.raw`\bid: \{.*?\}|PROC_START_TIME.*`,
    String.raw`-?\b\d{10,}\b`,
    String.raw`@[\da-f]{5,8}\b`,
    String.raw`\bThread-\d+(-\S+\[\d+, \d+\])?`,
  ].join("|"),
  "g",
);

/** Treats a published number as a debug counter if, without faults, it is 0 or equals the bolt's tuple count. */
export function isMetric(value: ResultValue, tuples: number): boolean {
  return value === 0 || value === tuples;
}

/** Returns 1 if the numbers only grow from one snapshot to the next, -1 if they only shrink, and otherwise 0. */
export function findTrend(history: readonly Entries[]): -1 | 0 | 1 {
  const changes = history
    .flatMap((entries, at) => compareEntries(history[at - 1] ?? entries, entries))
    .filter(({ expected }) => expected !== undefined)
    .map(({ expected, actual }) => Number(actual) - Number(expected));
  if (changes.length < changesMin) return 0;
  if (changes.every((change) => change > 0)) return 1;
  return changes.every((change) => change < 0) ? -1 : 0;
}

/** Treats a map as totals if the value of an existing key changes. A cache only adds keys. */
export function hasTotals(history: readonly Readonly<Record<string, number>>[]): boolean {
  const last = history.at(-1) ?? {};
  return history.some((map) =>
    Object.entries(map).some(([key, value]) => Object.hasOwn(last, key) && last[key] !== value),
  );
}

/** Assumes that a map is rebuilt for each window if a key disappears or its value decreases. */
export function isRefilled(history: readonly Readonly<Record<string, number>>[]): boolean {
  return history.some((map, at) =>
    Object.entries(history[at - 1] ?? {}).some(([key, was]) => !(Number(map[key]) >= was)),
  );
}

/** Treats the series as running totals if at least one changes and none ever decreases. */
export function areRunningTotals(series: readonly (readonly number[])[]): boolean {
  const grows = (numbers: readonly number[]) => numbers.every((each, at) => each >= (numbers[at - 1] ?? each));
  return series.some((numbers) => new Set(numbers).size > 1) && series.every(grows);
}

/** Treats the first column and all non-numeric columns as a tuple's key. */
export function isKeyColumn(values: Values, column: number): boolean {
  return typeof values[column] !== "number" || (column === 0 && values.length > 1);
}

/** Treats a key that contains its task's id or index as the bolt's internal bookkeeping. */
export function namesTask({ path }: Place, task: { readonly id: number; readonly index: number }): boolean {
  return path.slice(1).some((key) => listNumbers(key).some((number) => number === task.id || number === task.index));
}

/** Returns true if the first number in every line is the task's id, or in every line the task's index. */
export function beginWithTask(
  lines: readonly string[],
  task: { readonly id: number; readonly index: number },
): boolean {
  const firsts = lines.map((line) => listNumbers(line)[0]);
  return lines.length > 0 && [task.id, task.index].some((number) => firsts.every((first) => first === number));
}

/** Returns a mask for task numbers ("task 7") and thread names, provided that `lines` contain only one such value. */
export function createTaskMask(lines: readonly string[]): (line: string) => string {
  const task = /(?<=(?:\btask|任务)[ _]?(?:id|index)?[-#=:：[( ]{0,3})\d+|\bThread-\d+-\S+\[\d+, \d+\]/gi;
  const isOwn = new Set(lines.flatMap((line) => line.match(task) ?? [])).size === 1;
  return (line) => (isOwn ? line.replaceAll(task, "…") : line);
}

/** Masks text such as "window #3", because that counter is per task and resets on restart. */
export function maskWindowNumber(line: string): string {
  return line.replaceAll(/(?<=(?:window|窗口) ?#?)\d{1,3}(?![:./-]?\d)|(?<=第 ?)\d+(?= ?个?窗口)/gi, "…");
}

/** Masks times and random ids in a printed line, because they are not part of the result. */
export function maskVolatileText(line: string): string {
  return line.replaceAll(volatileText, "…");
}

/** Masks numbers and random ids in a file name, so that per-task files are treated as one result. */
export function maskFileName(name: string): string {
  return maskVolatileText(name).replaceAll(/[\d…]+/g, "*");
}

/** Splits a file into lines, or into the entries of a printed Java map. Skips the date header of Java properties. */
export function splitRecords(text: string): string[] {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== "" && !/^#\w{3} \w{3} \d\d /.test(line));
  return lines.flatMap((line) => (/^\{[^{}"]*=[^{}"]*\}$/.test(line) ? line.slice(1, -1).split(", ") : [line]));
}

/** Treats the first line as a header if it has no number, occurs once, and stays first when the input is reversed. */
export function findHeading([first, ...rest]: readonly string[], reversed: readonly string[]): string | undefined {
  return first !== undefined &&
    first === reversed[0] &&
    rest.length > 0 &&
    !rest.includes(first) &&
    !/\b\d+\b/.test(first)
    ? first
    : undefined;
}

/** Assumes that a line refers to a tuple if it contains one of the tuple's values. */
export function isAboutTuple(line: string, values: Values): boolean {
  return values.some((value) => value !== "" && typeof value !== "object" && line.includes(String(value)));
}

/**
 * Guesses whether a result entry comes from a tuple: the entry must contain the tuple's first value, or any of its
 * strings.
 */
export function concernsTuple({ path, item }: Place, values: Values): boolean {
  if (typeof item === "string") return isAboutTuple(item, values);
  const parts: readonly unknown[] = [
    ...path,

    ...(typeof item === "object" && item !== null ? Object.values(item) : [item]),
  ];
  return values.some((value, at) =>
    typeof value === "string" ? parts.includes(value) : at === 0 && parts.includes(formatValue(value)),
  );
}

/** Returns the words and numbers of a key. It may join several values, such as a window and a tag. */
export function splitKey(key: string): string[] {
  return key.match(/[\p{L}\p{N}_-]+/gu) ?? [];
}

/** Keeps the items whose values share the most words with the result entry's key path. */
export function keepClosest<T>({ path }: Place, items: readonly T[], getValues: (item: T) => Values): T[] {
  const words = [...new Set(path.flatMap(splitKey))];
  const countWords = (own: readonly string[]) => words.filter((word) => own.includes(word)).length;
  const scores = items.map((item) => countWords(splitKey(formatValue(getValues(item)))));
  const best = findMax(scores);
  return items.filter((_, at) => scores[at] === best);
}

/**
 * Treats a tuple with a new id as the replay of a failed one if the values are equal, unless the spout emits those
 * values often. One value, such as an attempt counter, may differ if the rest match no other message. `messages`
 * contains the values of all messages so far.
 */
export function isReplayWithNewId(failed: Values, emitted: Values, messages: readonly Values[]): boolean {
  const isSameAt = (values: Values, column: number) =>
    formatValue(values[column] ?? null) === formatValue(failed[column] ?? null);
  const same = [...failed.keys()].filter((column) => isSameAt(emitted, column));
  if (emitted.length !== failed.length || same.length < Math.max(1, failed.length - 1)) return false;
  const copies = messages.filter((values) => same.every((column) => isSameAt(values, column))).length;
  return copies <= (same.length === failed.length ? limits.repeats : 1);
}

/**
 * Assumes that an input contributed to an emitted tuple if they share a string, or the tuple has none (a grand total).
 */
export function mayBePartOf(input: Values, emitted: Values): boolean {
  const texts = emitted.filter((value) => typeof value === "string" && value !== "");
  return texts.length === 0 || texts.some((text) => input.includes(text));
}

/** Treats a spout that repeats a few tuples as a generator, which has no input to divide among its tasks. */
export function isGenerator(tuples: number, distinct: number): boolean {
  return 2 * distinct < tuples;
}

/**
 * Guesses whether a spout emits a fixed input, and only adds timestamps or ids to it. At least half of the columns must
 * be the same in every run, and they must be more than a single counter.
 */
export function onlyAddsStamps(values: Values, isStable: readonly boolean[]): boolean {
  const stable = values.filter((_, column) => isStable[column]);
  return 2 * stable.length >= values.length && (stable.length > 1 || typeof stable[0] === "string");
}

function listNumbers(text: string): number[] {
  return (text.match(/\d+/g) ?? []).map(Number);
}
