/** The views of the tuples that reach a terminal bolt. */
import { findFinalTuples, removeRoundingErrors } from "../final-values.ts";
import { createClockMask } from "./clock-mask.ts";
import { areEqual, countItems, type Entries, formatValue, round, setEntry, type Values } from "./entries.ts";
import { areRunningTotals, isKeyColumn, maskVolatileText } from "./guesses.ts";
import type { RunSummary } from "./run-summary.ts";
import type { Variations, View } from "./view.ts";

/** Returns the views that may apply, most informative first. */
export function listTupleViews(reference: RunSummary, component: string, variations: Variations): View[] {
  const source = createSource(reference, component, variations);
  const listSeries = (run: RunSummary) => groupNumbers(source.list(run)).map(({ numbers }) => numbers);
  const changes = listSeries(reference).some((numbers) => new Set(numbers).size > 1);
  const areTotals = changes && areRunningTotals([reference, ...Object.values(variations)].flatMap(listSeries));
  // Ignore fields that vary randomly, such as timestamps. Fields that vary only with input order are results.
  const isStable = findStableColumns(source.list(reference), source.list(variations.chance));
  const partial = createView(source, "tuples", (tuples) => countItems(keepColumns(tuples, isStable)));
  const key = inferKey(source.list(reference));
  return [
    ...(areTotals
      ? [{ ...createView(source, "totals", (all) => readSeries(all, findGreatest)), trend: 1 as const, key }]
      : []),
    createView(source, "tuples", countItems),
    ...(changes
      ? [{ ...createView(source, "latest", (all) => readSeries(all, (numbers) => numbers.at(-1) ?? 0)), key }]
      : []),
    ...(isStable.includes(true) && isStable.includes(false) ? [{ ...partial, isPartial: true }] : []),
  ];
}

/**
 * The view for `--key`: the values of the last tuple for each key. If several tasks of the bolt end with different
 * values for a key, the outdated one counts, so the verdict does not depend on which task was faster.
 */
export function createFinalView(reference: RunSummary, component: string, key: number): View {
  const expected = findFinalTuples(reference.get(component).executed, key);
  const read = (run: RunSummary) => {
    const executions = run.record.events
      .filter((event) => event.kind === "execute")
      .filter(({ task }) => run.getComponent(task) === component);
    const finals = [...Map.groupBy(executions, ({ task }) => task).values()].flatMap((own) => [
      ...findFinalTuples(
        own.map(({ values }) => values),
        key,
      ),
    ]);
    const entries: Entries = new Map();
    for (const [id, candidates] of Map.groupBy(finals, ([each]) => each)) {
      const right = expected.get(id) ?? [];
      const tuples = candidates.map(([, each]) => removeRoundingErrors(each, right));
      const tuple = tuples.find((each) => formatValue(each) !== formatValue(right)) ?? right;
      const path = tuple.map((value, column) => (column < key ? formatKeyField(value) : "…"));
      if (tuple.length <= key) setEntry(entries, path, 1);
      for (const [at, value] of tuple.slice(key).entries())
        setEntry(entries, path.with(key + at, "?"), typeof value === "number" ? round(value) : formatValue(value));
    }
    return entries;
  };
  return { component, kind: "latest", name: component, trend: 0, key, read };
}

/** Sums the output of tumbling windows, because the total is independent of timing. Omits random columns. */
export function createSumView(reference: RunSummary, component: string, variations: Variations): View {
  const source = createSource(reference, component, variations);
  const isStable = findStableColumns(source.list(reference), source.list(variations.chance));
  const add = (numbers: readonly number[]) => numbers.reduce((sum, each) => sum + each, 0);
  return createView(source, "sums", (tuples) => readSeries(keepColumns(tuples, isStable), add));
}

/**
 * Returns a view that counts a bolt's prints or writes, because receiving a tuple does not prove that it was processed.
 */
export function listOutputViews(reference: RunSummary, component: string): View[] {
  const { written, executed } = reference.get(component);
  const name = written.length > 0 ? "written" : "printed";
  if (executed.length === 0 || reference.get(component)[name].length !== executed.length) return [];
  const read = (run: RunSummary) => countItems(run.get(component)[name].map(() => name));
  // Compare the texts as well as the count, because a window may produce as many lines from half of the input.
  const readTexts = (run: RunSummary) => countItems(run.get(component)[name].map(maskVolatileText));
  const hasChanged = (run: RunSummary) => !areEqual(readTexts(reference), readTexts(run));
  return [{ component, kind: "output", name, trend: 1, read, hasChanged, isAuxiliary: name === "written" }];
}

/** Returns for each column whether both lists have the same values in it. */
export function findStableColumns(tuples: readonly Values[], others: readonly Values[]): boolean[] {
  const count = (all: readonly Values[], column: number) => countItems(all.map((values) => values[column] ?? null));
  const columns = tuples.reduce((most, values) => Math.max(most, values.length), 0);
  return Array.from({ length: columns }, (_, column) => areEqual(count(tuples, column), count(others, column)));
}

export function keepColumns(tuples: readonly Values[], isKept: readonly boolean[]): Values[] {
  return tuples.map((values) => values.filter((_, column) => isKept[column] !== false));
}

interface TupleSource {
  readonly component: string;
  list(run: RunSummary): readonly Values[];
}

/**
 * Creates a reader for a bolt's input tuples. For runs on a real clock it masks times of day, which would otherwise
 * look stable until the minute changes.
 */
function createSource(reference: RunSummary, component: string, variations: Variations): TupleSource {
  const list = (run: RunSummary) => run.get(component).executed;
  if (reference.record.interval === undefined) return { component, list };
  const mask = createClockMask(reference, variations, (run) =>
    list(run)
      .flat()
      .filter((value) => typeof value === "string")
      .join("\n"),
  );
  const maskTexts = (values: Values) => values.map((value) => (typeof value === "string" ? mask(value) : value));
  return { component, list: (run) => list(run).map(maskTexts) };
}

function createView(
  { component, list }: TupleSource,
  kind: View["kind"],
  read: (tuples: readonly Values[]) => Entries,
): View {
  return { component, kind, name: component, trend: 0, read: (run) => read(list(run)) };
}

/** Returns the number of key fields if the tuples consist of a key followed by numbers. */
function inferKey([tuple = []]: readonly Values[]): number | undefined {
  const isKey = tuple.map((_, column) => isKeyColumn(tuple, column));
  const length = isKey.indexOf(false);
  return length < 0 || isKey.includes(true, length) ? undefined : length;
}

function formatKeyField(value: Values[number]): string {
  return typeof value === "string" ? value : formatValue(value);
}

function findGreatest(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => Math.max(a, b));
}

function readSeries(tuples: readonly Values[], summarize: (numbers: readonly number[]) => number): Entries {
  const entries: Entries = new Map();
  for (const { path, numbers } of groupNumbers(tuples)) setEntry(entries, path, round(summarize(numbers)));
  return entries;
}

/**
 * Groups the tuples' numbers into one series per key and column. The counts of ("cat", 1) and ("cat", 2) form the
 * series with the path `cat`, `?`.
 */
function groupNumbers(tuples: readonly Values[]): { path: string[]; numbers: number[] }[] {
  const series = new Map<string, { path: string[]; numbers: number[] }>();
  for (const values of tuples) {
    const keys = values.map((value, column) => (isKeyColumn(values, column) ? formatKeyField(value) : "…"));
    for (const [column, value] of values.entries()) {
      if (isKeyColumn(values, column)) continue;
      const path = keys.with(column, "?");
      const key = JSON.stringify(path);
      const own = series.get(key) ?? { path, numbers: [] };
      series.set(key, own);
      own.numbers.push(value as number);
    }
  }
  return [...series.values()];
}
