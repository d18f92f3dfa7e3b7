/** Classifies how a bolt writes to its database, and derives the cause of lost writes from that. */

import { findMax } from "../../../platform/base/index.ts";
import { isWindowed } from "../graph.ts";
import { nameState } from "../runner.ts";
import type { FaultEvidence } from "./diagnosis.ts";
import { formatValue } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace } from "./trace.ts";
import type { Execution } from "./trace-records.ts";
import { listFieldViews } from "./value-views.ts";
import type { ComparedView, View } from "./view.ts";

/** Returns the indexes of the execution's writes to a database. */
export function listWrites({ record }: RunSummary, { steps, component }: Execution): number[] {
  return steps.filter((at) => {
    const event = record.events[at];
    return event?.kind === "write" && event.isFile !== true && event.text !== nameState(component);
  });
}

/** Returns the execution's writes to files, each with its index. */
export function listFileWrites({ record }: RunSummary, { steps }: Execution): { at: number; file: string }[] {
  return steps.flatMap((at) => {
    const event = record.events[at];
    return event?.kind === "write" && event.isFile === true ? { at, file: event.text } : [];
  });
}

/** Returns the index at which each execution begins a second file, if it does. A draft that is renamed is one file. */
export function listSecondFiles(run: RunSummary, executions: readonly Execution[]): number[] {
  const renamed = new Set(
    run.record.events.flatMap((event) => (event.kind === "open" && event.mode === "move" ? event.text : [])),
  );
  return executions.flatMap((each) => {
    const writes = listFileWrites(run, each);
    return writes.slice(1).find(({ file }, before) => file !== writes[before]?.file && !renamed.has(file))?.at ?? [];
  });
}

/** Finds a tuple whose bolt crashed between two saves of its files, and saved nothing for the replay. */
export function findInterruptedSaves(reference: RunSummary, run: RunSummary, component: string): FaultEvidence | null {
  const listOwn = (each: RunSummary) => getTrace(each).executions.filter((one) => one.component === component);
  for (const interrupted of listOwn(run).filter(({ diedAt, hasReturned }) => diedAt !== null && !hasReturned)) {
    const isSame = ({ event }: Execution) => formatValue(event.values) === formatValue(interrupted.event.values);
    const whole = listOwn(reference).find(isSame);
    const replay = listOwn(run).find((each) => each.at > interrupted.at && each.hasReturned && isSame(each));
    if (whole === undefined || replay === undefined || listFileWrites(run, replay).length > 0) continue;
    const [second = Number.POSITIVE_INFINITY] = listSecondFiles(reference, [whole]);
    const done = listFileWrites(run, interrupted);
    const missed = listFileWrites(reference, whole)[done.length];
    if (missed !== undefined && missed.at >= second)
      return {
        cause: "replay-ignored",
        component,
        database: done.at(-1)?.file ?? "",
        listWitnesses: () => [interrupted, replay],
      };
  }
  return null;
}

/** The triggers on which a bolt flushes buffered tuples that it has already acked. */
interface Buffering {
  /** Flushes after every n tuples. */
  readonly byCount: boolean;
  /** Flushes on a tick, in a timer or in `cleanup`. */
  readonly byTime: boolean;
}

/** Returns how the bolt buffers acked tuples, or null if it does not. */
export function findBuffering(reference: RunSummary, view: ComparedView): Buffering | null {
  const own = listExecutions(reference, view);
  if (own.length === 0 || !own.every(({ isSettledOnReturn }) => isSettledOnReturn)) return null;
  const counts = own.map((each) => listWrites(reference, each).length);
  const steps = new Set(own.flatMap((each) => each.steps));
  const [{ at: firstAt, event: first }] = own as [Execution];
  const usual = counts[0] ?? 0;
  // A bolt that writes each tuple may still commit later. A commit is a write event without a target.
  const byTime = reference.record.events.some(
    (event, at) =>
      event.kind === "write" &&
      event.text === view.name &&
      event.task === first.task &&
      at > firstAt &&
      !steps.has(at) &&
      (usual === 0 || event.target === null),
  );
  const size = 1 + counts.findIndex((count) => count > usual);
  const isPeriodic = size > 0 && counts.every((count, at) => ((at + 1) % size === 0 ? count > usual : count <= usual));
  // A single write may be an alert rather than a flush.
  const byCount = isPeriodic && (2 * size <= own.length || view.expected.size >= size);
  return byCount || byTime ? { byCount, byTime } : null;
}

/** Explains a loss after a crash by how the bolt writes, such as buffering. Returns null if that is not the cause. */
export function explainLostWrites(
  reference: RunSummary,
  run: RunSummary,
  view: ComparedView,
): Omit<FaultEvidence, "listWitnesses"> | null {
  const { component, name: database } = view;
  if (run.get(component).died.size === 0 || listExecutions(reference, view).length === 0) return null;
  // A bolt with in-memory totals loses them in a crash, however it writes them.
  if (listFieldViews(reference, component).length > 0) return null;
  if (reference.get(component).clearedAtStart.has(database)) return { cause: "file-overwritten", component, database };
  const buffering = findBuffering(reference, view);
  // Before a kill at rest, a tick has flushed any buffer. With fewer entries than tuples, a total was lost instead.
  const isTotal = run.killsOnlyAtRest && view.expected.size < reference.get(component).executed.length;
  return buffering === null || (isTotal && !buffering.byCount) ? null : { cause: "early-ack", component, database };
}

/**
 * Finds a tuple whose bolt crashed between two writes, and skipped the replay because the first write marked it as
 * seen.
 */
export function findInterruptedWrites(
  reference: RunSummary,
  run: RunSummary,
  view: ComparedView,
): FaultEvidence | null {
  // Skip bolts with in-memory totals: after a crash they write less, even if they handle every replay.
  if (listFieldViews(reference, view.component).length > 0) return null;
  const own = listExecutions(run, view);
  for (const interrupted of own.filter(({ diedAt, hasReturned }) => diedAt !== null && !hasReturned)) {
    const tuple = formatValue(interrupted.event.values);
    const isSame = ({ event }: Execution) => formatValue(event.values) === tuple;
    const count = (each: RunSummary, all: Execution[]) =>
      findMax(
        all.map((one) => listWrites(each, one).length),
        0,
      );
    const attempts = own.filter(isSame);
    const needed = count(reference, listExecutions(reference, view).filter(isSame));
    const isPartial = count(run, [interrupted]) > 0 && count(run, attempts) < needed;
    if (isPartial && attempts.length > 1 && findBuffering(reference, view) === null)
      return { cause: "replay-ignored", component: view.component, database: view.name, listWitnesses: () => attempts };
  }
  return null;
}

/** Finds in-memory totals of a windowed bolt that shrank after a crash. `second` has the same replays but no crash. */
export function findLostTotals(
  reference: RunSummary,
  run: RunSummary,
  second: RunSummary,
  view: View,
): FaultEvidence | null {
  const { component } = view;
  const hasDied = run.get(component).died.size > 0;
  if (!hasDied || !isWindowed(run.nodes, component) || listExecutions(reference, view).length === 0) return null;
  const hasShrunk = (totals: View) => {
    const actual = totals.read(run);
    const replayed = totals.read(second);
    return [...totals.read(reference)].some(
      ([key, { value }]) =>
        Number(actual.get(key)?.value ?? 0) < Math.min(Number(value), Number(replayed.get(key)?.value)),
    );
  };
  // Storm restores the state of a stateful bolt.
  const fields = listFieldViews(reference, component).filter(({ name }) => name !== "state");
  return hasShrunk(view) && fields.some(hasShrunk)
    ? { cause: "state-in-memory", component, listWitnesses: () => [] }
    : null;
}

/** Returns the executions of the view's bolt if it writes to a database. Returns none for states and for Trident. */
function listExecutions(run: RunSummary, { kind, component, name }: View): Execution[] {
  if (kind !== "stored" || name === nameState(component) || run.hasBatches) return [];
  return getTrace(run).executions.filter((execution) => execution.component === component);
}
