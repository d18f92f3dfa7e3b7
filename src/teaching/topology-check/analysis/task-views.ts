/** The views of what each task holds: published values, totals in fields, and totals that it prints. This code is pure. */
import { mergeByName, type ResultValue } from "../../../storm/results/values.ts";
import { compareEntries, type Entries, flatten, round } from "./entries.ts";
import type { RunSummary, Snapshot } from "./run-summary.ts";
import type { View } from "./view.ts";

/** An average may rise a few times in a row by chance. */
const increasesMin = 6;
/** A word or a phrase, and the number behind it. */
const labelledNumber = /(?<label>.*?)(?<![\p{L}\p{N}.])(?<number>-?\d+(?:\.\d+)?)(?![\p{L}\p{N}])/gu;

/** A value that is empty without faults, such as the number of duplicates, is a metric. */
export function listPublishedViews(reference: RunSummary, component: string): View[] {
  const names = Object.keys(reference.get(component).snapshots.at(-1)?.published ?? {});
  const views = names.map((name) => createSnapshotView(reference, component, "published", name));
  return views.filter((view) => [...view.read(reference).values()].some((value) => value !== 0));
}

/** Returns the fields in which the number of a key has changed. A cache only adds keys. */
export function listFieldViews(reference: RunSummary, component: string): View[] {
  const { snapshots } = reference.get(component);
  const last = snapshots.at(-1)?.fields ?? {};
  const hasChanged = (name: string, { fields }: Snapshot) =>
    Object.entries(fields[name] ?? {}).some(
      ([key, value]) => Object.hasOwn(last[name] ?? {}, key) && last[name]?.[key] !== value,
    );
  const names = Object.keys(last).filter((name) => snapshots.some((snapshot) => hasChanged(name, snapshot)));
  return names.map((name) => createSnapshotView(reference, component, "fields", name));
}

/**
 * Finds totals that no field shows, in what the bolt prints. A number is a total if it grows to the same end in all runs without faults,
 * or if `cleanup` prints it.
 */
export function listPrintedViews(reference: RunSummary, component: string, others: readonly RunSummary[]): View[] {
  const [first = new Map<string, Series>(), ...rest] = [reference, ...others].map(
    (run) => [...readSeries(run, component).values()][0] ?? new Map(),
  );
  const [task] = reference.get(component).finals.keys();
  const isTotal = ([label, { first: start, last, grows, isFinal }]: [string, Series]): boolean =>
    grows &&
    (start !== last || (isFinal && last !== task && last !== 0)) &&
    rest.every((each) => each.get(label)?.grows && each.get(label)?.last === last);
  const labels = new Set([...first].filter(isTotal).map(([label]) => label));
  const readTasks = (run: RunSummary) => {
    const pick = (all: Map<string, Series>) =>
      [...all].filter(([label]) => labels.has(label)).map(([label, { last }]) => [label, last]);
    return new Map(
      [...readSeries(run, component)].map(([id, all]): [number, ResultValue] => [id, Object.fromEntries(pick(all))]),
    );
  };
  const read = (run: RunSummary) => mergeTasks([...readTasks(run).values()], "printed");
  return labels.size === 0
    ? []
    : [
        {
          component,
          kind: "printed",
          name: "printed",
          onlyGrows: [...labels].every((label) => first.get(label)?.isFinal === false),
          read,
          readTasks,
        },
      ];
}

/** Merges the values of tasks as storm-lab's results do. */
export function mergeTasks(values: readonly ResultValue[], name: string): Entries {
  const { value } = mergeByName([{ value: values }]);
  return value === undefined ? new Map() : flatten(value, name);
}

function createSnapshotView(
  reference: RunSummary,
  component: string,
  kind: "published" | "fields",
  name: string,
): View {
  const readTasks = (run: RunSummary) => {
    const finals = [...run.get(component).finals].filter(([, snapshot]) => Object.hasOwn(snapshot[kind], name));
    return new Map(finals.map(([task, snapshot]) => [task, snapshot[kind][name] ?? null]));
  };
  const history = reference.get(component).snapshots.map((snapshot) => flatten(snapshot[kind][name] ?? {}, name));
  const changes = history
    .flatMap((entries, at) => compareEntries(history[at - 1] ?? entries, entries))
    .filter(({ expected }) => expected !== undefined);
  const onlyGrows =
    changes.length >= increasesMin && changes.every(({ expected, actual }) => Number(actual) > Number(expected));
  return { component, kind, name, onlyGrows, readTasks, read: (run) => mergeTasks([...readTasks(run).values()], name) };
}

interface Series {
  readonly first: number;
  readonly last: number;
  readonly grows: boolean;
  /** True: `cleanup` has printed it first. */
  readonly isFinal: boolean;
}

/** Returns the numbers that each task has printed since its last start, by their label. */
function readSeries(run: RunSummary, component: string): Map<number, Map<string, Series>> {
  const byTask = new Map<number, Map<string, Series>>();
  const { finals } = run.get(component);
  for (const [at, event] of run.record.events.entries()) {
    if (!finals.has(event.task)) continue;
    if (event.kind === "start") byTask.set(event.task, new Map());
    const all = byTask.get(event.task);
    if (event.kind !== "print" || all === undefined) continue;
    for (const { groups: { label = "", number = "" } = {} } of event.text.matchAll(labelledNumber)) {
      const key = label.match(/[\p{L}\p{N}]+/gu)?.join(".") ?? "";
      const [last, before] = [round(Number(number)), all.get(key)];
      const fresh = { first: last, last, grows: true, isFinal: run.isInCleanup(at) };
      if (key !== "")
        all.set(key, before === undefined ? fresh : { ...before, last, grows: before.grows && last >= before.last });
    }
  }
  return byTask;
}
