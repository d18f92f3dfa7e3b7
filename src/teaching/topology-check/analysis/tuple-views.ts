/** The views of the tuples that reach a last bolt. This code is pure. */
import type { ResultValue } from "../../../storm/results/values.ts";
import { compareEntries, countTuples, type Entries, formatValue, round } from "./entries.ts";
import type { RunSummary, Values } from "./run-summary.ts";
import type { View } from "./view.ts";

/** Returns the views that may apply, the one that tells most first. `others`: further runs without faults. */
export function listTupleViews(reference: RunSummary, component: string, others: readonly RunSummary[]): View[] {
  const getTuples = (run: RunSummary) => run.get(component).executed;
  const createView = (kind: View["kind"], read: (tuples: readonly Values[]) => Entries): View => {
    return { component, kind, name: component, onlyGrows: kind !== "latest", read: (run) => read(getTuples(run)) };
  };
  const agrees = (run: RunSummary, read: (tuples: readonly Values[]) => Entries) =>
    compareEntries(read(getTuples(reference)), read(getTuples(run))).length === 0;
  const listSeries = (run: RunSummary) => [...groupNumbers(getTuples(run)).values()];
  const changes = listSeries(reference).some((numbers) => new Set(numbers).size > 1);
  const grows = [reference, ...others]
    .flatMap(listSeries)
    .every((numbers) => numbers.every((each, at) => each >= (numbers[at - 1] ?? each)));
  const isStable = (getTuples(reference)[0] ?? []).map((_, at) =>
    others.every((run) => agrees(run, (all) => countColumns(all, (column) => column === at))),
  );
  // A field that changes from run to run is an extra, such as a time. One that only the order changes is a result.
  const hasExtras =
    isStable.includes(true) && others.some((run) => run.scenario.input !== "reversed" && !agrees(run, countTuples));
  const partial = createView("tuples", (all) => countColumns(all, (column) => isStable[column] === true));
  return [
    ...(changes && grows ? [createView("totals", readGreatest)] : []),
    createView("tuples", countTuples),
    ...(changes ? [createView("latest", readLatest)] : []),
    ...(hasExtras ? [{ ...partial, isPartial: true }] : []),
  ];
}

/** A bolt that writes or prints once for each tuple has done its work only then. */
export function listOutputViews(reference: RunSummary, component: string): View[] {
  const { written, executed } = reference.get(component);
  const name = written.length > 0 ? "written" : "printed";
  if (executed.length === 0 || reference.get(component)[name].length !== executed.length) return [];
  return [
    {
      component,
      kind: "output",
      name,
      onlyGrows: true,
      read: (run) => new Map([[name, run.get(component)[name].length]]),
    },
  ];
}

function countColumns(tuples: readonly Values[], isKept: (column: number) => boolean): Entries {
  return countTuples(tuples.map((values) => values.filter((_, column) => isKept(column))));
}

function readGreatest(tuples: readonly Values[]): Entries {
  return new Map(
    [...groupNumbers(tuples)].map(([key, numbers]) => [key, round(numbers.reduce((a, b) => Math.max(a, b)))]),
  );
}

function readLatest(tuples: readonly Values[]): Entries {
  return new Map([...groupNumbers(tuples)].map(([key, numbers]) => [key, round(numbers.at(-1) ?? 0)]));
}

/** Returns the numbers of the tuples in order, by their key and column. The key has the first value, and all that are no numbers. */
function groupNumbers(tuples: readonly Values[]): Map<string, number[]> {
  const series = new Map<string, number[]>();
  for (const values of tuples) {
    const isKey = (value: ResultValue, at: number) => typeof value !== "number" || (at === 0 && values.length > 1);
    for (const [at, value] of values.entries()) {
      if (isKey(value, at)) continue;
      const key = `[${values.map((each, column) => (isKey(each, column) ? formatValue(each) : column === at ? "?" : "…")).join(", ")}]`;
      if (series.get(key)?.push(value as number) === undefined) series.set(key, [value as number]);
    }
  }
  return series;
}
