/** The views of a bolt's in-memory results: published values, and totals in its fields. */
import { mergeByName, type ResultValue } from "../../../storm/results/values.ts";
import { isWindowed } from "../graph.ts";
import { type Entries, flatten } from "./entries.ts";
import { findTrend, hasTotals, isRefilled } from "./guesses.ts";
import type { RunSummary } from "./run-summary.ts";
import type { View } from "./view.ts";

export function listPublishedViews(reference: RunSummary, component: string): View[] {
  const names = Object.keys(reference.get(component).snapshots.at(-1)?.published ?? {});
  return names.map((name) => createSnapshotView(reference, component, "published", name));
}

/** Returns a view for each field that is a map of totals. */
export function listFieldViews(reference: RunSummary, component: string): View[] {
  const { snapshots } = reference.get(component);
  const names = Object.keys(snapshots.at(-1)?.fields ?? {});
  const isResult = (name: string) => {
    const history = snapshots.map(({ fields }) => fields[name] ?? {});
    const isScratch = name !== "state" && isWindowed(reference.nodes, component) && isRefilled(history);
    return name === snapshots.at(-1)?.windowState || (hasTotals(history) && !isScratch);
  };
  return names.filter(isResult).map((name) => createSnapshotView(reference, component, "fields", name));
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
