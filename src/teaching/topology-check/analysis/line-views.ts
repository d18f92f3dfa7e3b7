/** The views of a terminal bolt's printed output. */
import type { ResultValue } from "../../../storm/results/values.ts";
import { isWindowed } from "../graph.ts";
import { createClockMask } from "./clock-mask.ts";
import { countItems, type Entries, formatValue, round, setEntry } from "./entries.ts";
import {
  areRunningTotals,
  beginWithTask,
  createTaskMask,
  isAboutTuple,
  maskVolatileText,
  maskWindowNumber,
} from "./guesses.ts";
import type { PrintedLine, RunSummary } from "./run-summary.ts";
import { mergeTasks } from "./value-views.ts";
import type { Variations, View } from "./view.ts";

/**
 * Matches a number, optionally before a Chinese unit. Labels such as 1号 ("No. 1") do not match, and repeated hyphens
 * are not read as a minus sign.
 */
const number = /(?<![\p{L}\p{N}.])(?:(?<!-)-)?\d+(?:\.\d+)?(?![\p{LC}\p{N}号楼])/gu;
/** Matches a label followed by a number. */
const labelledNumber = new RegExp(`(?<label>.*?)(?<number>${number.source})`, "gu");

/**
 * Returns the views of the lines that the bolt prints while running or in `cleanup`, most informative first.
 * `areTuplesExact` means that the bolt receives the same tuples in every run.
 */
export function listLineViews(
  reference: RunSummary,
  component: string,
  variations: Variations,
  { isFinal, areTuplesExact }: { readonly isFinal: boolean; readonly areTuplesExact: boolean },
): View[] {
  const select = (run: RunSummary) => run.get(component).lines.filter((line) => line.isFinal === isFinal);
  const own = select(reference);
  if (own.length === 0) return [];
  const hasWindows = isWindowed(reference.nodes, component) && !reference.hasBatches;
  const isByTask = hasWindows || !own.every(({ text, values }) => values !== null && isAboutTuple(text, values));
  const clean = createCleaner(reference, own);
  const mask = createClockMask(reference, variations, (run) =>
    select(run)
      .map(({ text }) => text)
      .join("\n"),
  );
  return [mask, (text: string) => maskVolatileText(mask(text))].flatMap((hide) => {
    const createView = (kind: View["kind"], read: (lines: readonly string[]) => Entries): View => {
      const readAll = (lines: readonly PrintedLine[]) =>
        read(lines.map(({ text }) => hide(clean(hasWindows ? maskWindowNumber(text) : text))));
      const readLines = (run: RunSummary) =>
        [...Map.groupBy(select(run), ({ task }) => task).values()].flatMap((lines) => toLines(readAll(lines)));
      return { component, kind, name: "printed", trend: 0, isByTask, read: (run) => readAll(select(run)), readLines };
    };
    const all = createView("lines", countItems);
    // Compare all lines, not just the last, because a window's output does not replace that of earlier windows.
    if (isFinal || hasWindows) return [all];
    const last = [
      createView("last-lines", readLastOfEachForm),
      { ...createView("last-lines", readLast), isByTask: true },
    ];
    return areTuplesExact ? [all, ...last] : last;
  });
}

function toLines(entries: Entries): string[] {
  return [...entries.values()].flatMap(({ item, value }) =>
    item === undefined ? [JSON.parse(String(value)) as string] : new Array<string>(Number(value)).fill(String(item)),
  );
}

/** Returns true if the bolt prints one line for each tuple, which depends only on that tuple. */
export function printsEachTuple(reference: RunSummary, component: string, variations: Variations): boolean {
  const { printed, executed } = reference.get(component);
  if (printed.length !== executed.length) return false;
  const lineOfTuple = new Map<string, string>();
  for (const run of [reference, ...Object.values(variations)])
    for (const { text, values, isFinal } of run.get(component).lines) {
      if (isFinal) continue;
      if (values === null) return false;
      const tuple = formatValue(values);
      const line = maskVolatileText(text);
      if ((lineOfTuple.get(tuple) ?? line) !== line) return false;
      lineOfTuple.set(tuple, line);
    }
  return true;
}

/** Returns true if all lines share a number, which may be the id of the bolt's task, thread or worker. */
export function mayPrintOwnId(reference: RunSummary, component: string): boolean {
  const lines = reference.get(component).lines.filter(({ isFinal }) => !isFinal);
  const numbers = lines.map(({ text }) => new Set(text.match(/\d+/g)));
  return [...(numbers[0] ?? [])].some((each) => numbers.every((own) => own.has(each)));
}

/**
 * Finds totals in a bolt's printed output. A number is a total if it grows to the same final value in all fault-free
 * runs, or if `cleanup` prints it. The totals of several tasks are summed.
 */
export function listPrintedTotalViews(reference: RunSummary, component: string, variations: Variations): View[] {
  const readOnlyTask = (run: RunSummary) => [...readSeries(run, component).values()][0] ?? new Map<string, Series>();
  const others = Object.values(variations).map(readOnlyTask);
  const [task] = reference.get(component).finals.keys();
  const isTotal = ([label, { numbers, isFinal }]: [string, Series]): boolean => {
    const last = numbers.at(-1);
    const series = [numbers, ...others.map((each) => each.get(label)?.numbers ?? [])];
    if (series.some((each) => each.at(-1) !== last)) return false;
    return isFinal && numbers.length === 1 ? last !== task && last !== 0 : areRunningTotals(series);
  };
  const totals = [...readOnlyTask(reference)].filter(isTotal);
  if (totals.length === 0) return [];
  const labels = new Set(totals.map(([label]) => label));
  const pick = (all: Map<string, Series>): ResultValue =>
    Object.fromEntries(
      [...all].filter(([label]) => labels.has(label)).map(([label, { numbers }]) => [label, numbers.at(-1) ?? 0]),
    );
  const readTasks = (run: RunSummary) => new Map([...readSeries(run, component)].map(([id, all]) => [id, pick(all)]));
  const read = (run: RunSummary) => mergeTasks([...readTasks(run).values()], "printed");
  const trend = totals.some(([, { isFinal }]) => isFinal) ? 0 : 1;
  return [{ component, kind: "printed", name: "printed", trend, read, readTasks }];
}

interface Series {
  readonly numbers: number[];
  /** True if the series first appears during `cleanup`. */
  readonly isFinal: boolean;
}

/** Returns the numbers that each task has printed, by their label. */
function readSeries(run: RunSummary, component: string): Map<number, Map<string, Series>> {
  const byTask = new Map<number, Map<string, Series>>();
  for (const { task, text, isFinal } of run.get(component).lines) {
    const all = byTask.get(task) ?? new Map<string, Series>();
    byTask.set(task, all);
    for (const { groups = {} } of maskVolatileText(text).matchAll(labelledNumber)) {
      const label = groups.label?.match(/[\p{L}\p{N}]+/gu)?.join(" ");
      if (label === undefined) continue;
      const series = all.get(label) ?? { numbers: [], isFinal };
      all.set(label, series);
      series.numbers.push(round(Number(groups.number)));
    }
  }
  return byTask;
}

/** Returns a function that removes the task number from a line, and rounds floating-point numbers. */
export function createCleaner(
  reference: RunSummary,
  lines: readonly Pick<PrintedLine, "task" | "text">[],
): (text: string) => string {
  const task = reference.record.tasks.find(({ id }) => id === lines[0]?.task);
  const texts = lines.map(({ text }) => text);
  const hasTask = task !== undefined && beginWithTask(texts, task);
  const maskTask = createTaskMask(texts);
  return (text) =>
    maskTask(hasTask ? text.replace(/\d+/, "…") : text).replaceAll(/\d+\.\d{9,}/g, (each) =>
      String(round(Number(each))),
    );
}

/** Keeps the last line of each group of lines that differ only in their numbers. */
export function readLastOfEachForm(lines: readonly string[]): Entries {
  const entries: Entries = new Map();
  for (const line of lines) setEntry(entries, [line.replaceAll(number, "#")], JSON.stringify(line));
  return entries;
}

/**
 * Creates an entry for each number, keyed by its line with `?` in the number's place. Lines without numbers are
 * counted.
 */
export function readNumbers(lines: readonly string[]): Entries {
  const entries: Entries = new Map();
  for (const line of lines.toSorted()) {
    const all = [...line.matchAll(number)];
    // Skip a number at the start of a line that has other numbers, because it is a key or a rank.
    const values = all.filter(({ index }) => index > 0 || all.length === 1);
    if (values.length === 0) countItems([line], [], entries);
    for (const { 0: text, index } of values) {
      const form = line.replaceAll(number, (each, at: number) => {
        if (at === index) return "?";
        return at === 0 ? each : "#";
      });
      const path = [form];
      for (let copy = 2; entries.has(JSON.stringify(path)); copy++) path[1] = String(copy);
      setEntry(entries, path, round(Number(text)));
    }
  }
  return entries;
}

function readLast(lines: readonly string[]): Entries {
  const entries: Entries = new Map();
  for (const line of lines.slice(-1)) setEntry(entries, [], JSON.stringify(line));
  return entries;
}
