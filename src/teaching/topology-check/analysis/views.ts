/**
 * Decides what of an outcome is compared, and how. A correct topology may emit running totals in any order, or put the time into its
 * tuples. So each part of the outcome has several views, from strict to loose, and the first one counts that all runs without faults agree
 * on. This code is pure.
 */
import { listLastBolts } from "../graph.ts";
import { compareEntries, type Difference, type Entries, flatten } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { listFieldViews, listPrintedViews, listPublishedViews, mergeTasks } from "./task-views.ts";
import { listOutputViews, listTupleViews } from "./tuple-views.ts";
import type { View } from "./view.ts";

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
  const choose = (views: readonly View[]): ComparedView[] => {
    const compared = views.map(toCompared);
    return [compared.find(({ instability }) => instability === null) ?? compared.slice(0, 1)].flat();
  };
  const lastBolts = listLastBolts(reference.nodes).map(({ id }) => id);
  const runs = [...others.values()];
  return reference.nodes.flatMap(({ id, kind }) => {
    const isLast = lastBolts.includes(id);
    const published = kind === "spout" ? [] : listPublishedViews(reference, id);
    // The state of a stateful bolt also has what it only needs for itself, such as the ids that it has seen.
    const fields = isLast && !isTransactional ? listFieldViews(reference, id) : [];
    const showsState = isTransactional || (isLast && published.length + fields.length === 0);
    const stored = listStoredViews(reference, id).filter(({ name }) => showsState || !name.startsWith("state of "));
    const values = [...published, ...stored].map(toCompared);
    if (!isLast || isTransactional) return values;
    const tuples = choose(listTupleViews(reference, id, runs));
    // The rows of a table have the extra fields of their tuples.
    const hasExtras =
      tuples[0]?.isPartial === true &&
      values.every(({ kind, instability }) => kind === "stored" && instability !== null);
    if (values.length > 0) return hasExtras ? tuples : values;
    if (fields.length > 0) return fields.map(toCompared);
    // If totals reach the bolt, those that it prints are not its own.
    const printed = tuples[0]?.kind === "tuples" ? listPrintedViews(reference, id, runs) : [];
    const output = choose(listOutputViews(reference, id)).filter(({ instability }) => instability === null);
    return [...printed.map(toCompared), ...tuples, ...output];
  });
}

/** Returns the same views, with what another reference has in them. */
export function rebaseViews(views: readonly ComparedView[], reference: RunSummary): ComparedView[] {
  return views.map((view) => ({ ...view, expected: view.read(reference) }));
}

/**
 * Leaves out what a bolt keeps for each task, such as a count for each task that feeds it. Such a field gets further keys in parallel, and
 * such a published map gets keys with the task's number in them.
 */
export function omitBookkeeping(views: readonly ComparedView[], parallel: RunSummary): ComparedView[] {
  return views.filter((view) => {
    if (view.kind !== "fields" && view.kind !== "published") return true;
    const isNew = (key: string) => !view.expected.has(key) && !key.includes(" ∋ ");
    const added = [...(view.readTasks?.(parallel) ?? [])].flatMap(([id, value]) => {
      const { index } = parallel.record.tasks.find((task) => task.id === id) ?? {};
      const numbered = new RegExp(`(?<!\\d)(${id}|${index})(?!\\d)`);
      return [...flatten(value, view.name).keys()].filter(isNew).map((key) => numbered.test(key));
    });
    return added.length === 0 || (view.kind === "published" && added.includes(false));
  });
}

export function listDifferences(views: readonly ComparedView[], run: RunSummary): ViewDifference[] {
  return views.flatMap((view) => {
    let differences = compareEntries(view.expected, view.read(run));
    if (differences.length > 0 && (view.kind === "fields" || view.kind === "printed")) {
      // A static field is the same map in all tasks of a worker.
      const byWorker = [...(view.readTasks?.(run) ?? [])].map(
        ([task, value]) => [`${run.getWorker(task)} ${JSON.stringify(value)}`, value] as const,
      );
      const shared = compareEntries(view.expected, mergeTasks([...new Map(byWorker).values()], view.name));
      if (shared.length < differences.length) differences = shared;
      // The totals may be a cache of a database, which a new task fills again only for the keys that it meets.
      if (run.get(view.component).died.size > 0) differences = differences.filter(({ actual }) => actual !== undefined);
    }
    return differences.map((difference) => ({ ...difference, view }));
  });
}

function listStoredViews(reference: RunSummary, component: string): View[] {
  const names = new Set(
    reference.get(component).written.filter((name) => Object.hasOwn(reference.record.stored, name)),
  );
  return [...names].map((name) => ({
    component,
    kind: "stored",
    onlyGrows: false,
    name,
    read: ({ record }) =>
      new Map([...flatten(record.stored[name] ?? {}, "")].map(([key, value]) => [key.slice(1), value])),
  }));
}
