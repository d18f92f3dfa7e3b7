/** The views of what a bolt holds: published values, totals in fields, and what it stores. This code is pure. */
import { mergeByName, type ResultValue } from "../../../storm/results/values.ts";
import { type Entries, flatten } from "./entries.ts";
import { findTrend, hasTotals } from "./guesses.ts";
import type { RunSummary } from "./run-summary.ts";
import type { View } from "./view.ts";

export function listPublishedViews(reference: RunSummary, component: string): View[] {
  const names = Object.keys(reference.get(component).snapshots.at(-1)?.published ?? {});
  return names.map((name) => createSnapshotView(reference, component, "published", name));
}

/** Returns the maps of numbers that have totals. */
export function listFieldViews(reference: RunSummary, component: string): View[] {
  const { snapshots } = reference.get(component);
  const names = Object.keys(snapshots.at(-1)?.fields ?? {});
  return names
    .filter(
      (name) => name === snapshots.at(-1)?.windowState || hasTotals(snapshots.map(({ fields }) => fields[name] ?? {})),
    )
    .map((name) => createSnapshotView(reference, component, "fields", name));
}

export function listStoredViews(reference: RunSummary, component: string): View[] {
  const { written, fileEvents } = reference.get(component);
  const names = new Set(
    [...written, ...fileEvents.map(({ event }) => event.text)].filter((name) =>
      Object.hasOwn(reference.record.stored, name),
    ),
  );
  return [...names].map((name) => {
    return { component, kind: "stored", trend: 0, name, read: ({ record }) => flatten(record.stored[name] ?? {}, []) };
  });
}

/** Merges the values of tasks as storm-lab's results do. */
export function mergeTasks(values: readonly ResultValue[], name: string): Entries {
  const { value } = mergeByName([{ value: values }]);
  return value === undefined ? new Map() : flatten(value, [name]);
}

export function createSnapshotView(
  reference: RunSummary,
  component: string,
  kind: "published" | "fields",
  name: string,
): View {
  const readTasks = (run: RunSummary) => {
    const finals = [...run.get(component).finals].filter(([, snapshot]) => Object.hasOwn(snapshot[kind], name));
    return new Map(finals.map(([task, snapshot]) => [task, snapshot[kind][name] ?? null]));
  };
  const history = reference.get(component).snapshots.map((snapshot) => flatten(snapshot[kind][name] ?? {}, [name]));
  const read = (run: RunSummary) => mergeTasks([...readTasks(run).values()], name);
  return { component, kind, name, trend: findTrend(history), readTasks, read };
}
