/**
 * Decides what of an outcome is compared, and how. A correct topology may emit running totals in any order, or put the time into its
 * tuples. So each part of the outcome has several views, from strict to loose, and the first one counts that all runs without faults agree
 * on. This code is pure.
 */
import { mergeByName, type ResultValue } from "../../../storm/results/values.ts";
import { listLastBolts } from "../graph.ts";
import { compareEntries, countTuples, type Difference, type Entries, flatten, formatValue, round } from "./entries.ts";
import type { RunSummary, Snapshot, Values } from "./run-summary.ts";

export interface View {
  readonly component: string;
  /**
   * `published`, `stored` and `fields`: values of the bolt. `tuples`: how often each tuple reaches it. `totals`: the greatest number that
   * reaches it for each key. `latest`: the last one. `output`: the number of its printed lines or writes.
   */
  readonly kind: "published" | "stored" | "fields" | "tuples" | "totals" | "latest" | "output";
  /** The name of the published value, the database or the field. */
  readonly name: string;
  read(run: RunSummary): Entries;
}

/** What makes runs without faults differ. */
export type Instability = "chance" | "time" | "order";

export interface ComparedView extends View {
  /** Null: the runs without faults agree. */
  readonly instability: Instability | null;
  readonly expected: Entries;
}

export interface ViewDifference extends Difference {
  readonly view: ComparedView;
}

/** `others`: runs like the reference, by what was changed in them. */
export function chooseViews(
  reference: RunSummary,
  others: ReadonlyMap<Instability, RunSummary>,
  isTransactional: boolean,
): ComparedView[] {
  const toCompared = (view: View): ComparedView => {
    const expected = view.read(reference);
    const differs = (run: RunSummary) => compareEntries(expected, view.read(run)).length > 0;
    return { ...view, expected, instability: [...others].find(([, run]) => differs(run))?.[0] ?? null };
  };
  const lastBolts = listLastBolts(reference.nodes).map(({ id }) => id);
  const parts = reference.nodes.flatMap(({ id, kind }): View[][] => {
    const isLast = lastBolts.includes(id);
    const published = kind === "spout" ? [] : listPublished(reference, id);
    const stored = listStored(reference, id).filter(({ name }) =>
      // The state of a stateful bolt also has what it only needs for itself, such as the ids that it has seen.
      name.startsWith("state of ") ? isTransactional || (isLast && published.length === 0) : true,
    );
    const values = [...published, ...stored];
    if (values.length > 0 || !isLast || isTransactional) return values.map((view) => [view]);
    const fields = listTotalFields(reference, id);
    return fields.length > 0
      ? fields.map((view) => [view])
      : [listTupleViews(reference, id, [...others.values()]), listOutput(reference, id)];
  });
  return parts.flatMap((views) => {
    const compared = views.map(toCompared);
    return (
      compared.find(({ instability }) => instability === null) ??
      compared.slice(0, 1).filter(({ kind }) => kind !== "output")
    );
  });
}

/** Returns the same views, with what another reference has in them. */
export function rebaseViews(views: readonly ComparedView[], reference: RunSummary): ComparedView[] {
  return views.map((view) => ({ ...view, expected: view.read(reference) }));
}

export function listDifferences(views: readonly ComparedView[], run: RunSummary): ViewDifference[] {
  return views.flatMap((view) => {
    let differences = compareEntries(view.expected, view.read(run));
    if (view.kind === "fields") {
      // A static field is the same map in all tasks of a worker.
      const shared = compareEntries(view.expected, mergeTasks(run, view, true));
      if (shared.length < differences.length) differences = shared;
      // The field may be a cache of a database, which a new task fills again only for the keys that it meets.
      if (run.get(view.component).died.size > 0) differences = differences.filter(({ actual }) => actual !== undefined);
    }
    return differences.map((difference) => ({ ...difference, view }));
  });
}

/** Returns what one task has in a `published` or `fields` view. */
export function readSnapshot(snapshot: Snapshot, { kind, name }: Pick<View, "kind" | "name">): ResultValue | undefined {
  return (kind === "published" ? snapshot.published : snapshot.fields)[name];
}

/** Returns the fields in which the number of a key has changed. A cache only adds keys. */
export function listTotalFields(reference: RunSummary, component: string): View[] {
  const { snapshots } = reference.get(component);
  const last = snapshots.at(-1)?.fields ?? {};
  const hasChanged = (name: string, { fields }: Snapshot) =>
    Object.entries(fields[name] ?? {}).some(
      ([key, value]) => Object.hasOwn(last[name] ?? {}, key) && last[name]?.[key] !== value,
    );
  const names = Object.keys(last).filter((name) => snapshots.some((snapshot) => hasChanged(name, snapshot)));
  return names.map((name) => createTaskView(component, "fields", name));
}

/** A value that is empty without faults, such as the number of duplicates, is a metric. */
function listPublished(reference: RunSummary, component: string): View[] {
  const names = Object.keys(reference.get(component).snapshots.at(-1)?.published ?? {});
  const views = names.map((name) => createTaskView(component, "published", name));
  return views.filter((view) => [...view.read(reference).values()].some((value) => value !== 0));
}

function createTaskView(component: string, kind: "published" | "fields", name: string): View {
  return { component, kind, name, read: (run) => mergeTasks(run, { component, kind, name }, false) };
}

function mergeTasks(run: RunSummary, view: Omit<View, "read">, onceForEachWorker: boolean): Entries {
  const values = new Map<string, ResultValue>();
  for (const [task, snapshot] of run.get(view.component).finals) {
    const value = readSnapshot(snapshot, view);
    if (value !== undefined)
      values.set(onceForEachWorker ? `${run.getWorker(task)} ${JSON.stringify(value)}` : String(task), value);
  }
  const { value } = mergeByName([{ value: [...values.values()] }]);
  return value === undefined ? new Map() : flatten(value, view.name);
}

function listStored(reference: RunSummary, component: string): View[] {
  const names = new Set(
    reference.get(component).written.filter((name) => Object.hasOwn(reference.record.stored, name)),
  );
  return [...names].map((name) => ({
    component,
    kind: "stored",
    name,
    read: ({ record }) =>
      new Map([...flatten(record.stored[name] ?? {}, "")].map(([key, value]) => [key.slice(1), value])),
  }));
}

function listTupleViews(reference: RunSummary, component: string, others: readonly RunSummary[]): View[] {
  const view = (kind: View["kind"], read: (tuples: readonly Values[]) => Entries): View => ({
    component,
    kind,
    name: component,
    read: (run) => read(run.get(component).executed),
  });
  const tuples = reference.get(component).executed;
  const series = [...groupNumbers(tuples).values()];
  const changes = series.some((numbers) => new Set(numbers).size > 1);
  const grows = [reference, ...others].every((run) =>
    [...groupNumbers(run.get(component).executed).values()].every((numbers) =>
      numbers.every((each, at) => each >= (numbers[at - 1] ?? each)),
    ),
  );
  const pick = (choose: (numbers: number[]) => number) => (all: readonly Values[]) =>
    new Map([...groupNumbers(all)].map(([key, numbers]) => [key, round(choose(numbers))]));
  const countColumn = (run: RunSummary, at: number) =>
    countTuples(run.get(component).executed.map((values) => [values[at] ?? null]));
  const isStable = (tuples[0] ?? []).map((_, at) =>
    others.every((run) => compareEntries(countColumn(reference, at), countColumn(run, at)).length === 0),
  );
  return [
    ...(changes && grows
      ? [
          view(
            "totals",
            pick((numbers) => numbers.reduce((a, b) => Math.max(a, b))),
          ),
        ]
      : []),
    view("tuples", countTuples),
    ...(changes
      ? [
          view(
            "latest",
            pick((numbers) => numbers.at(-1) ?? 0),
          ),
        ]
      : []),
    // The other columns change from run to run, as a time does. If the order changes them, they are no such extra.
    ...(isStable.includes(true) && !dependsOnOrderOnly(reference, component, others)
      ? [view("tuples", (all) => countTuples(all.map((values) => values.filter((_, at) => isStable[at]))))]
      : []),
  ];
}

function dependsOnOrderOnly(reference: RunSummary, component: string, others: readonly RunSummary[]): boolean {
  const count = (run: RunSummary) => countTuples(run.get(component).executed);
  return others.every(
    (run) => run.scenario.input === "reversed" || compareEntries(count(reference), count(run)).length === 0,
  );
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

/** A bolt that writes or prints once for each tuple has done its work only then. */
function listOutput(reference: RunSummary, component: string): View[] {
  const { written, executed } = reference.get(component);
  const name = written.length > 0 ? "written" : "printed";
  if (executed.length === 0 || reference.get(component)[name].length !== executed.length) return [];
  return [{ component, kind: "output", name, read: (run) => new Map([[name, run.get(component)[name].length]]) }];
}
