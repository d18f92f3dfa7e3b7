/**
 * All that a check takes for granted about a user's program, since no experiment shows it. Each guess can be wrong.
 * This code is pure.
 */
import { findMax } from "../../../platform/base/index.ts";
import type { ResultValue } from "../../../storm/results/values.ts";
import { limits } from "../limits.ts";
import { compareEntries, type Entries, formatValue, type Place, type Values } from "./entries.ts";

/** An average may rise a few times in a row by chance. */
const changesMin = 6;
/**
 * Dates, times of day, UUIDs, long numbers, Java's identity hashes and names of threads,
 * and what Java's `Tuple.toString` adds.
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

/**
 * A published number that equals the number of the bolt's tuples is for debugging. So is one that is 0 without faults.
 */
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

/** A map has totals if the number of a key changes. A cache only adds keys. */
export function hasTotals(history: readonly Readonly<Record<string, number>>[]): boolean {
  const last = history.at(-1) ?? {};
  return history.some((map) =>
    Object.entries(map).some(([key, value]) => Object.hasOwn(last, key) && last[key] !== value),
  );
}

/** A windowed bolt fills a map anew for each window if a key goes, or its number shrinks. */
export function isRefilled(history: readonly Readonly<Record<string, number>>[]): boolean {
  return history.some((map, at) =>
    Object.entries(history[at - 1] ?? {}).some(([key, was]) => !(Number(map[key]) >= was)),
  );
}

/** Numbers are running totals if some of a series change, and no series ever shrinks. */
export function areRunningTotals(series: readonly (readonly number[])[]): boolean {
  const grows = (numbers: readonly number[]) => numbers.every((each, at) => each >= (numbers[at - 1] ?? each));
  return series.some((numbers) => new Set(numbers).size > 1) && series.every(grows);
}

/** The key of a tuple is its first value, and all that are no numbers. */
export function isKeyColumn(values: Values, column: number): boolean {
  return typeof values[column] !== "number" || (column === 0 && values.length > 1);
}

/** A key with the id or the index of its task in it is what the bolt keeps for itself. */
export function namesTask({ path }: Place, task: { readonly id: number; readonly index: number }): boolean {
  return path.slice(1).some((key) => listNumbers(key).some((number) => number === task.id || number === task.index));
}

/** Lines begin with the number of their task if the first number in each is the task's id, or in each its index. */
export function beginWithTask(
  lines: readonly string[],
  task: { readonly id: number; readonly index: number },
): boolean {
  const firsts = lines.map((line) => listNumbers(line)[0]);
  return lines.length > 0 && [task.id, task.index].some((number) => firsts.every((first) => first === number));
}

/** A number behind the word "task" and the name of a thread say who prints, if one task prints no other. */
export function createTaskMask(lines: readonly string[]): (line: string) => string {
  const task = /(?<=(?:\btask|任务)[ _]?(?:id|index)?[-#=:：[( ]{0,3})\d+|\bThread-\d+-\S+\[\d+, \d+\]/gi;
  const isOwn = new Set(lines.flatMap((line) => line.match(task) ?? [])).size === 1;
  return (line) => (isOwn ? line.replaceAll(task, "…") : line);
}

/** "window #3" counts the windows of one task since its start. */
export function maskWindowNumber(line: string): string {
  return line.replaceAll(/(?<=(?:window|窗口) ?#?)\d{1,3}(?![:./-]?\d)|(?<=第 ?)\d+(?= ?个?窗口)/gi, "…");
}

/** Times and random ids in a printed line are no part of the result. */
export function maskVolatileText(line: string): string {
  return line.replaceAll(volatileText, "…");
}

/** Files whose names differ only in numbers or random ids are parts of one result, such as one for each task. */
export function maskFileName(name: string): string {
  return maskVolatileText(name).replaceAll(/[\d…]+/g, "*");
}

/**
 * The records of a file are its lines, or the entries of a map as Java prints it.
 * The date above Java's properties is none.
 */
export function splitRecords(text: string): string[] {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== "" && !/^#\w{3} \w{3} \d\d /.test(line));
  return lines.flatMap((line) => (/^\{[^{}"]*=[^{}"]*\}$/.test(line) ? line.slice(1, -1).split(", ") : [line]));
}

/**
 * The first line of a file is a heading if it has no number, comes once, and is the first with a reversed input, too.
 */
export function findHeading([first, ...rest]: readonly string[], reversed: readonly string[]): string | undefined {
  return first !== undefined &&
    first === reversed[0] &&
    rest.length > 0 &&
    !rest.includes(first) &&
    !/\b\d+\b/.test(first)
    ? first
    : undefined;
}

/** A line that has one of the tuple's values is about that tuple, whichever task prints it. */
export function isAboutTuple(line: string, values: Values): boolean {
  return values.some((value) => value !== "" && typeof value !== "object" && line.includes(String(value)));
}

/** A place concerns a tuple if it is that tuple, or has the tuple's first value or one of its texts. */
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

/** Of several tuples that concern a place, it is about those whose values have most words of its keys. */
export function keepClosest<T>({ path }: Place, items: readonly T[], getValues: (item: T) => Values): T[] {
  const words = [...new Set(path.flatMap(splitKey))];
  const countWords = (own: readonly string[]) => words.filter((word) => own.includes(word)).length;
  const scores = items.map((item) => countWords(splitKey(formatValue(getValues(item)))));
  const best = findMax(scores);
  return items.filter((_, at) => scores[at] === best);
}

/**
 * After a failure, a tuple with a new id is the replay if it has the same values, unless the spout often emits these.
 * One value may be new, such as the number of the attempt, if the others are those of no other message.
 * `messages`: the values of all messages so far.
 */
export function isReplayWithNewId(failed: Values, emitted: Values, messages: readonly Values[]): boolean {
  const isSameAt = (values: Values, column: number) =>
    formatValue(values[column] ?? null) === formatValue(failed[column] ?? null);
  const same = [...failed.keys()].filter((column) => isSameAt(emitted, column));
  if (emitted.length !== failed.length || same.length < Math.max(1, failed.length - 1)) return false;
  const copies = messages.filter((values) => same.every((column) => isSameAt(values, column))).length;
  return copies <= (same.length === failed.length ? limits.repeats : 1);
}

/** An input is a part of a batch's tuple if they share a text, or if that tuple has none, as a sum of all has. */
export function mayBePartOf(input: Values, emitted: Values): boolean {
  const texts = emitted.filter((value) => typeof value === "string" && value !== "");
  return texts.length === 0 || texts.some((text) => input.includes(text));
}

/** A spout that repeats a few tuples is a generator. It has no input that its tasks could share. */
export function isGenerator(tuples: number, distinct: number): boolean {
  return 2 * distinct < tuples;
}

/**
 * A spout reads an input and only adds a time or an id, if half of its columns are the same in each run,
 * and these are no lone counter.
 */
export function onlyAddsStamps(values: Values, isStable: readonly boolean[]): boolean {
  const stable = values.filter((_, column) => isStable[column]);
  return 2 * stable.length >= values.length && (stable.length > 1 || typeof stable[0] === "string");
}

function listNumbers(text: string): number[] {
  return (text.match(/\d+/g) ?? []).map(Number);
}
