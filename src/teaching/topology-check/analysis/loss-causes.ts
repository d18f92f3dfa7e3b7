/** Looks in the trace of a run for the way in which something was lost. This code is pure. */
import { isWindowed, listUpstream } from "../graph.ts";
import type { Baseline, Evidence } from "./diagnosis.ts";
import { compareEntries, countItems, type Difference, formatValue } from "./entries.ts";
import { isKeyColumn, mayBePartOf } from "./guesses.ts";
import type { Message } from "./messages.ts";
import type { RunSummary } from "./run-summary.ts";
import { type Emit, type Execution, getTrace, listPath, type Trace } from "./trace.ts";
import { keepColumns } from "./tuple-views.ts";

/** A tuple that was not processed, and whose message its spout has not emitted again. */
export interface DroppedTuple extends Evidence {
  readonly tuple: Emit | Execution;
  /** Null means that a timer or a tick has caused the tuple, so a later one may make up for it. */
  readonly message: Message | null;
  /**
   * True means that it has no message, and the same or a newer one has arrived.
   * A bolt may send all that it knows at each tick.
   */
  readonly isRepeated: boolean;
}

/** Fewer equal tuples in a row may be chance. */
const repeatsMin = 3;

/** Looks for one on the way to `last`. One that comes from a message comes first. */
export function findDroppedTuple(run: RunSummary, last: string): DroppedTuple | null {
  const trace = getTrace(run);
  const upstream = listUpstream(run.nodes, last);
  const unreached = trace.emits.filter((emit) => upstream.some((id) => emit.unreached.includes(id)));
  // A bolt need not ack a tuple that has no tree. But a window acks each one when it no longer needs it.
  const isFinished = ({ component, event, hasReturned, isSettled }: Execution) =>
    hasReturned && (isSettled || (!event.isTracked && !isWindowed(run.nodes, component)));
  const unfinished = trace.executions.filter(
    (each) => upstream.includes(each.component) && each.diedAt !== null && !isFinished(each),
  );
  let withoutMessage: DroppedTuple | null = null;
  for (const tuple of [...unreached, ...unfinished]) {
    const emit = "parents" in tuple ? tuple : tuple.emit;
    if (emit === null) continue;
    const path = listPath(emit);
    const [root = emit] = path;
    const { message } = root;
    const found = message !== null && message.emits.at(-1) !== root ? null : explainDrop(trace, tuple, path);
    if (found === null) continue;
    const dropped = { ...found, tuple, message, isRepeated: false, listWitnesses: () => [tuple] };
    if (message !== null) return dropped;
    if (withoutMessage?.isRepeated !== false) withoutMessage = { ...dropped, isRepeated: isSentAgain(trace, emit) };
  }
  return withoutMessage;
}

/**
 * Looks for a lost tuple on the way to `last` that has only some inputs of its batch as anchors:
 * its bolt has held further ones, and has acked them right after it, although no emit has them as anchors.
 */
export function findMissingAnchor(run: RunSummary, last: string): Evidence | null {
  const { emits, executions } = getTrace(run);
  const upstream = listUpstream(run.nodes, last);
  const lostEmits = emits.filter(
    ({ parents, unreached }) => parents.length > 0 && upstream.some((id) => unreached.includes(id)),
  );
  if (lostEmits.length === 0) return null;
  const anchors = new Set(emits.flatMap(({ event, parents }) => (event.anchors.length > 0 ? parents : [])));
  const holding = executions.filter((each) => each.ackedAt !== null && !each.isSettledOnReturn && !anchors.has(each));
  for (const lost of holding.length === 0 ? [] : lostEmits) {
    // A stateful bolt acks each input at the next checkpoint, and a window anchors by itself.
    if (run.get(lost.component).written.length > 0 || isWindowed(run.nodes, lost.component)) continue;
    const own = executions.filter(({ event }) => event.task === lost.event.task);
    const nextAt = own.find(({ at }) => at > lost.at)?.at ?? Number.POSITIVE_INFINITY;
    // Later tuples wait in the pipe to a subprocess, which has not seen them yet.
    const readAt = run.get(lost.component).isSubprocess ? (lost.parents[0]?.at ?? 0) : lost.at;
    const held = holding.find(
      ({ event, at, ackedAt }) =>
        event.task === lost.event.task &&
        at < readAt &&
        Number(ackedAt) > lost.at &&
        Number(ackedAt) < nextAt &&
        mayBePartOf(event.values, lost.event.values),
    );
    if (held !== undefined)
      return { cause: "unanchored-emit", component: lost.component, emit: lost, listWitnesses: () => [held, lost] };
  }
  return null;
}

/**
 * Looks for a failed message whose replay a bolt on the way to `last` takes without an emit, although it has
 * one in the reference.
 */
export function findIgnoredReplay(reference: RunSummary, run: RunSummary, last: string): Evidence | null {
  const upstream = listUpstream(run.nodes, last);
  for (const message of listFailedAndReplayed(run)) {
    const original = getTrace(reference).findMessage(message)?.emits.at(-1);
    if (original === undefined) continue;
    const replay = getTrace(run).follow(message.emits.at(-1) as Emit);
    const before = getTrace(reference).follow(original);
    const hasEmitted = ({ emits }: typeof replay, id: string) => emits.some(({ component }) => component === id);
    const ignored = replay.executions.find(
      ({ component }) =>
        upstream.includes(component) && hasEmitted(before, component) && !hasEmitted(replay, component),
    );
    if (ignored !== undefined) return explainIgnored(run, message, ignored);
  }
  return null;
}

/**
 * Names the bolt for a replay that has had no effect on the result of `last`: a window on its way,
 * or else the last bolt that got it.
 */
export function blameIgnoredReplay(run: RunSummary, last: string): Evidence | null {
  const upstream = listUpstream(run.nodes, last);
  const [message] = listFailedAndReplayed(run);
  if (message === undefined) return null;
  const { executions } = getTrace(run).follow(message.emits.at(-1) as Emit);
  const onTheWay = executions.filter(({ component }) => upstream.includes(component));
  const ignored = onTheWay.find(({ component }) => isWindowed(run.nodes, component)) ?? onTheWay.at(-1);
  return ignored === undefined ? null : explainIgnored(run, message, ignored);
}

/** Looks for a replay that has the values of another message, or has kept less than half of its own. */
export function findChangedReplay({ stableColumns }: Baseline, run: RunSummary): Evidence | null {
  const trace = getTrace(run);
  for (const { component, emits } of listFailedAndReplayed(run)) {
    const read = (emit?: Emit) =>
      (emit?.event.values ?? [])
        .filter((_, column) => stableColumns.get(component)?.[column] !== false)
        .map(formatValue);
    const emit = emits.at(-1);
    const first = read(emits[0]);
    const replayed = read(emit);
    const kept = first.filter((value, column) => value === replayed[column]).length;
    if (kept === first.length) continue;
    if (2 * kept < first.length || trace.messages.some((other) => read(other.emits[0]).join() === replayed.join()))
      return {
        cause: "replay-changed",
        component,
        emit,
        listWitnesses: () => trace.executions.filter((each) => each.emit === emit),
      };
  }
  return null;
}

/** Returns how the tuples that the component has emitted differ from those of the reference. */
export function compareEmits({ reference, stableColumns }: Baseline, run: RunSummary, id: string): Difference[] {
  const count = (each: RunSummary) => countItems(keepColumns(each.get(id).emitted, stableColumns.get(id) ?? []));
  return compareEntries(count(reference), count(run));
}

/** A bolt that ends with the same tuple for a key again and again sends all that it knows each time. */
function isSentAgain({ emits }: Trace, lost: Emit): boolean {
  const toKey = ({ event: { values } }: Emit) => formatValue(values.filter((_, column) => isKeyColumn(values, column)));
  const key = toKey(lost);
  const arrived = emits
    .filter(
      (emit) =>
        emit.component === lost.component && emit !== lost && emit.unreached.length === 0 && toKey(emit) === key,
    )
    .map(({ event }) => formatValue(event.values));
  const last = arrived.slice(-repeatsMin);
  return arrived.includes(formatValue(lost.event.values)) || (last.length === repeatsMin && new Set(last).size === 1);
}

function listFailedAndReplayed(run: RunSummary): Message[] {
  return getTrace(run).messages.filter(({ emits }) => emits.at(-2)?.response?.isAck === false);
}

/**
 * A bolt that has died since the first emit may have forgotten what the replay needs, such as the other half of a pair.
 */
function explainIgnored(run: RunSummary, message: Message, ignored: Execution): Evidence {
  const { component } = ignored;
  const listWitnesses = () => {
    const first = getTrace(run).follow(message.emits[0] as Emit);
    return [...first.executions.filter((each) => each.component === component).slice(0, 1), ignored];
  };
  const isDiverted = getTrace(run).emits.some(({ parents }) => parents.length === 1 && parents[0] === ignored);
  if (isWindowed(run.nodes, component)) return { cause: "late-replay", component, isDiverted, listWitnesses };
  const { died, written } = run.get(component);
  return {
    cause: died.size > 0 && written.length === 0 ? "state-in-memory" : "replay-ignored",
    component,
    listWitnesses,
  };
}

/** Finds the first place on the path at which the tuple left its tree. */
function explainDrop(
  trace: Trace,
  tuple: Emit | Execution,
  path: readonly Emit[],
): Omit<Evidence, "listWitnesses"> | null {
  for (const emit of path) {
    const { component, event, parents, at, message } = emit;
    if (message !== null) {
      const isTracked = trace.executions.find((each) => each.emit?.component === component)?.event.isTracked ?? true;
      if (event.messageId === null || !isTracked) return { cause: "no-message-id", component, emit };
    } else if (parents.some(({ ackedAt }) => ackedAt !== null && ackedAt < at))
      return { cause: "early-ack", component, emit };
    else if (event.anchors.length === 0) return { cause: "unanchored-emit", component, emit };
  }
  if ("emit" in tuple && tuple.ackedAt !== null) return { cause: "early-ack", component: tuple.component };
  const [root] = path;
  return root === undefined || root.response?.isAck === true ? null : { cause: "no-replay", component: root.component };
}
