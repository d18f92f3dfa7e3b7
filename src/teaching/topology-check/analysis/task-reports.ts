/**
 * Compares the combined output of a bolt's parallel tasks with the output of a single task.
 *
 * Each task prints its own report, with a heading and its own keys. Lines are therefore split into rows: a key from the
 * bolt's tuples, and the numbers after it. `{east=3, west=5}` has the same rows as `{east=3}` plus `{west=5}`.
 */
import { isWindowed } from "../graph.ts";
import { timeOrId } from "./clock-mask.ts";
import { compareEntries, countItems, isMissing, isRepeated, type Values } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace } from "./trace.ts";
import type { ComparedView, ViewDifference } from "./view.ts";

interface Row {
  readonly keys: string[];
  readonly numbers: string[];
  readonly line: string;
}

/**
 * Returns null if the reports agree, a difference if the grouping split a key across tasks, and `unknown` if they
 * differ but may still add up.
 */
export function compareTaskReports(
  reference: RunSummary,
  run: RunSummary,
  view: ComparedView,
): ViewDifference | "unknown" | null {
  const keys = new Set(reference.get(view.component).executed.flatMap(listKeys));
  const [expected = [], actual = []] = [reference, run].map((each) => view.readLines?.(each) ?? []);
  const lines = compareEntries(countItems(expected), countItems(actual));
  const show = (line?: string): ViewDifference | "unknown" => {
    const shown = lines.find(({ item }) => item === line) ?? lines.find((each) => !isRepeated(each));
    return shown === undefined ? "unknown" : { ...shown, view: { ...view, kind: "lines" } };
  };
  const [before = [], after = []] = [expected, actual].map((all) => splitRows(all, keys));
  const toText = (row: Row) => [...row.keys, ...row.numbers].join(" ");
  const count = (rows: Row[]) => countItems(rows.filter((row) => row.keys.length > 0).map(toText));
  const differences = compareEntries(count(before), count(after));
  const changed = new Set(differences.map(({ item }) => item));
  const rows = [...after, ...before].filter((row) => changed.has(toText(row)));
  const split = findSplitRow(run, view.component, rows);
  if (split !== undefined) return show(split.line);
  // Ignore zero rows, because a task may list other tasks' keys with a count of zero.
  const further = rows.find(({ numbers }) => numbers.some((each) => Number(each) !== 0));
  if (differences.some(isMissing)) return "unknown";
  // Extra rows appear when each task ranks only its own keys.
  if (further !== undefined) return differences.every(isRepeated) ? "unknown" : show(further.line);
  const wanted = listOtherNumbers(before);
  const printed = listOtherNumbers(after);
  const isWhole = isWindowed(run.nodes, view.component) && count(before).size === 0;
  if ([...wanted].every((each) => printed.has(each)) && (!isWhole || printed.size === wanted.size)) return null;
  // Count-based windows legitimately contain different tuples in each task.
  return isWhole && !view.dependsOnOrder ? show() : "unknown";
}

/** Lists a tuple's possible keys, including single words, because a bolt may extract keys from a line. */
function listKeys(values: Values): string[] {
  const words = values.flatMap((value) => (typeof value === "string" ? (value.match(/[\p{L}\p{N}]+/gu) ?? []) : []));
  return words.filter((word) => /\p{L}/u.test(word));
}

function splitRows(lines: readonly string[], keys: ReadonlySet<string>): Row[] {
  const longestFirst = [...keys].sort((a, b) => b.length - a.length);
  // Chinese has no spaces between words, so word boundaries do not apply.
  const bounded = longestFirst.map((key) =>
    key.replace(/^(?=\w)/, "(?<![A-Za-z0-9])").replace(/(?<=\w)$/, "(?![A-Za-z0-9])"),
  );
  const token = new RegExp([...bounded, String.raw`\d+(?:\.\d+)?`].join("|"), "g");
  return lines.flatMap((line) => {
    const rows: Row[] = [];
    for (const text of line.replaceAll(timeOrId, " ").match(token) ?? []) {
      const last = rows.at(-1);
      if (last === undefined || (keys.has(text) && last.numbers.length > 0)) rows.push({ keys: [], numbers: [], line });
      rows.at(-1)?.[keys.has(text) ? "keys" : "numbers"].push(text);
    }
    // A number before the first key is usually a rank or a window number. Keep it only if the key has no other number.
    const [first, second, ...rest] = rows;
    if (first === undefined || second === undefined || first.keys.length > 0) return rows;
    return [second.numbers.length === 0 ? { ...second, numbers: first.numbers } : second, ...rest];
  });
}

/** Returns the numbers of the lines that have no key, such as a total. */
function listOtherNumbers(rows: readonly Row[]): Set<string> {
  return new Set(rows.flatMap(({ keys, numbers }) => (keys.length === 0 ? numbers : [])));
}

/** Returns a row whose tuples have reached several tasks. */
function findSplitRow(run: RunSummary, component: string, rows: readonly Row[]): Row | undefined {
  const arrivals = getTrace(run)
    .executions.filter((execution) => execution.component === component)
    .map(({ event }) => ({ task: event.task, keys: listKeys(event.values) }));
  return rows.find((row) => {
    const own = arrivals.filter(({ keys }) => row.keys.every((key) => keys.includes(key)));
    return new Set(own.map(({ task }) => task)).size > 1;
  });
}
