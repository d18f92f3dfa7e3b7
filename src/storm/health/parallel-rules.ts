/**
 * Finds the mistakes of a component with several tasks: they repeat each other's work, or each has a part of a total.
 * It compares the tasks' first tuples and the first entries of their maps. This code is pure.
 */
import type { Cell, InputEvidence, TableEvidence, TaskEvidence } from "../topology/task-evidence.ts";
import {
  addsUp,
  type ComponentEvidence,
  countEmits,
  hasMark,
  listReaders,
  listStreams,
  type Mistake,
  readColumn,
} from "./mistake.ts";

/** Fewer tuples may be equal by chance. */
const sameTuplesMin = 4;
/** Numbers from here on may be readings of the clock, which differ between tasks that emit the same input. */
const clockMin = 1e9;
/** A spout that has been silent for this long has probably reached the end of its input. */
const finishedSecs = 3;
/** With any other grouping, the user has chosen which task gets a key. */
const scatteringGroupings = ["shuffle", "local-or-shuffle", "none", "fields"];

interface SplitKey {
  readonly key: Cell;
  readonly isTotal: boolean;
  readonly parts: readonly Cell[];
}

export function findParallelMistake(component: ComponentEvidence): Mistake | undefined {
  const { first, tasks } = component;
  if (tasks.length < 2 || first.code == null || first.inputs === undefined) return undefined;
  if (first.inputs.length === 0) return findRepeatedInput(component);
  return findSharedTotal(component) ?? findBroadcast(component, first.inputs) ?? findSplit(component, first.inputs);
}

function findRepeatedInput({ tasks, hasEnded }: ComponentEvidence): Mistake | undefined {
  const copies = findCopies(tasks);
  if (copies === undefined) return undefined;
  const { site, count, emitted } = copies;
  // The tasks of an endless generator may well produce the same tuples.
  // They also stop when their program kills the topology, or when they wait for acks.
  const isDone = ({ idleSecs, activeSecs, acks }: TaskEvidence) =>
    hasEnded ? idleSecs > 0 || activeSecs < finishedSecs : idleSecs >= finishedSecs && !acks?.open;
  const hasFinished = new Set(emitted).size === 1 && tasks.every(isDone);
  if (hasFinished) return { cause: "input-repeated", site, values: { count } };
  if (copies.isCounter) return undefined;
  const isRunning = hasEnded || tasks.some(({ activeSecs, idleSecs }) => activeSecs - idleSecs > 2 * finishedSecs);
  return isRunning ? { cause: "same-start", site, values: { count }, isNote: true } : undefined;
}

/** Finds a stream on which several tasks have begun with the same tuples in the same order. */
function findCopies(tasks: readonly TaskEvidence[]) {
  const streams = tasks
    .flatMap((task) => task.streams)
    .filter(({ readers, sample = [] }) => readers.length > 0 && sample.length >= sameTuplesMin);
  const copies = Map.groupBy(streams, ({ id, sample = [] }) => {
    const rows = sample.map((row) => row.filter((cell) => typeof cell !== "number" || cell < clockMin).join());
    return new Set(rows).size > 1 ? [id, ...rows].join("\n") : null;
  });
  const [, same] = [...copies].find(([rows, each]) => rows !== null && each.length > 1) ?? [];
  if (same?.[0] === undefined) return undefined;
  const { site, sample = [] } = same[0];
  const isCounter = sample.every((row, index) => row.join() === String(Number(sample[0]?.[0]) + index));
  return { site, isCounter, count: same.length, emitted: same.map(({ emitted }) => emitted) };
}

/** A test on one machine may collect its results in a static field, so this is only a note. */
function findSharedTotal({ first, tasks, hasRunFor }: ComponentEvidence): Mistake | undefined {
  if (!hasMark(first, "staticTotal") || !hasRunFor(1)) return undefined;
  const site = first.code?.marks?.staticTotal ?? first.site;
  return { cause: "static-total", site, values: { count: tasks.length }, isNote: true };
}

function findBroadcast(
  { first, tasks, received }: ComponentEvidence,
  inputs: readonly InputEvidence[],
): Mistake | undefined {
  const [input] = inputs;
  if (input === undefined || received === 0 || inputs.some(({ grouping }) => grouping !== "all")) return undefined;
  const hasCopies = findCopies(tasks) !== undefined;
  if (!hasCopies && !addsUp(first) && countEmits(tasks) === 0) return undefined;
  const values = { count: tasks.length, source: input.componentId };
  return { cause: "all-grouping", site: input.site ?? first.site, values, isNote: !hasCopies };
}

function findSplit(component: ComponentEvidence, inputs: readonly InputEvidence[]): Mistake | undefined {
  const { first, tasks, all, received } = component;
  const scattered = inputs.filter(({ grouping }) => scatteringGroupings.includes(grouping));
  for (const { key, isTotal, parts } of listSplitKeys(tasks))
    for (const input of scattered) {
      const field = findField(all, input, key);
      if (field === undefined || input.fields?.join() === field) continue;
      const found = { site: input.site ?? first.site, values: describeSplit(input, field, key, parts) };
      if (!isTotal || !parts.every(isNumber)) return { ...found, cause: "key-scattered", isNote: true };
      // A bolt that passes on partial totals now and then, for another one to add up, is a common optimization.
      const readers = listReaders(component);
      const isRunningTotal =
        2 * countEmits(tasks) >= received && !readers.some((each) => hasMark(each, "readsSourceTask"));
      const isFinal = !hasMark(first, "clearsTable") && (readers.length === 0 || isRunningTotal);
      return { ...found, cause: isFinal ? "key-split" : "key-scattered", isNote: !isFinal };
    }
  const shuffled = scattered.find(({ grouping }) => grouping !== "fields");
  const isResult = listReaders(component).length === 0 || 2 * countEmits(tasks) >= received;
  if (shuffled === undefined || !isResult || !addsUp(first)) return undefined;
  // Wait for the maps, which name the key.
  if (!component.hasRunFor(finishedSecs) || tasks.filter((task) => task.received > 0).length < 2) return undefined;
  return { cause: "total-split", site: shuffled.site ?? first.site, values: { count: tasks.length }, isNote: true };
}

/** Lists the keys that several tasks hold, with the value in each. Those of totals come first. */
function listSplitKeys(tasks: readonly TaskEvidence[]): SplitKey[] {
  return [true, false].flatMap((isTotal) => {
    const held = tasks.map((task) => new Map(listEntries(task, isTotal).filter(([key]) => key !== null)));
    // Equal maps that are not added to are lookup tables.
    if (!isTotal && new Set(held.map((each) => [...each].sort().join())).size === 1) return [];
    return [...new Set(held.flatMap((each) => [...each.keys()]))]
      .map((key) => ({ key, isTotal, parts: held.flatMap((each) => (each.has(key) ? [each.get(key) ?? null] : [])) }))
      .filter(({ parts }) => parts.length > 1 && (isTotal || parts.includes(null) || new Set(parts).size > 1));
  });
}

function listEntries(task: TaskEvidence, isTotal: boolean): TableEvidence["entries"] {
  const entries = (task.tables ?? []).flatMap((table) => (table.isTotal === isTotal ? table.entries : []));
  if (entries.length > 0 || !isTotal || !hasMark(task, "keyedTotal")) return entries;
  // A private map cannot be read, but running totals show in the tuples: each key's number keeps rising.
  const rows = task.streams.flatMap(({ sample = [] }) => sample);
  const keys = [...Map.groupBy(rows, ([key = null]) => key)].map(([key, own]) => ({
    key,
    totals: own.map((row) => Number(row.slice(1).findLast(isNumber))),
  }));
  const isRising = keys.every(({ totals }) => totals.every((total, index) => total > (totals[index - 1] ?? 0)));
  return isRising
    ? keys.flatMap(({ key, totals }) => (totals.length > 1 ? [[key, totals.at(-1) ?? null] as const] : []))
    : [];
}

/** Returns the field of the input that has had this value. A field of the grouping comes first. */
function findField(all: readonly TaskEvidence[], input: InputEvidence, key: Cell): string | undefined {
  const own = listStreams(all, input);
  const fields = own[0]?.fields.filter((field) => readColumn(own, field).includes(key)) ?? [];
  return fields.find((field) => input.fields?.includes(field)) ?? fields[0];
}

function describeSplit({ componentId, fields }: InputEvidence, field: string, key: Cell, parts: readonly Cell[]) {
  const grouping =
    fields == null
      ? { en: "a shuffle grouping", zh: "shuffle grouping" }
      : { en: `a fields grouping on "${fields.join('", "')}"`, zh: `按“${fields.join("”、“")}”的 fields grouping` };
  return { source: componentId, grouping, field, key: String(key), count: parts.length, parts: parts.join(", ") };
}

function isNumber(cell: Cell): boolean {
  return typeof cell === "number";
}
