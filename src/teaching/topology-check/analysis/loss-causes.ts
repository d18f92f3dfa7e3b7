/** Searches a run's trace for the cause of a data loss. */
import { isWindowed, listUpstream } from "../graph.ts";
import type { Baseline, FaultEvidence } from "./diagnosis.ts";
import { compareEntries, countItems, type Difference, formatValue } from "./entries.ts";
import { isKeyColumn, mayBePartOf } from "./guesses.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace, listPath, type Trace } from "./trace.ts";
import type { Emit, Execution, Message } from "./trace-records.ts";
import { keepColumns } from "./tuple-views.ts";

/** A tuple that was never processed, and whose spout did not replay its message. */
export interface DroppedTuple extends FaultEvidence {
  readonly tuple: Emit | Execution;
  /** The spout message. Null if a timer or tick caused the tuple, in which case a later tuple may replace it. */
  readonly message: Message | null;
  /**
   * True if the tuple has no spout message, and was superseded by a later one, as when a bolt emits its whole state at
   * each tick.
   */
  readonly isRepeated: boolean;
}

/** The minimum number of consecutive equal tuples that is not considered a coincidence. */
const repeatsMin = 3;

/** Finds a dropped tuple upstream of `last`, preferring one that descends from a spout message. */
export function findDroppedTuple(reference: RunSummary, run: RunSummary, last: string): DroppedTuple | null {
  const trace = getTrace(run);
  const upstream = listUpstream(run.nodes, last);
  const unreached = trace.emits.filter((emit) => upstream.some((id) => emit.unreached.includes(id)));
  // An untracked tuple needs no ack, except in a windowed bolt, which acks each tuple when it expires.
  const isFinished = ({ component, event, hasReturned, ackedAt, isSettled }: Execution) =>
    (hasReturned || (ackedAt !== null && acksLast(reference, component))) &&
    (isSettled || (!event.isTracked && !isWindowed(run.nodes, component)));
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
 * Finds a lost tuple upstream of `last` that was anchored to only some of its inputs. The sign is that the bolt acked
 * other buffered inputs right after the emit, without anchoring to them.
 */
export function findMissingAnchor(run: RunSummary, last: string): FaultEvidence | null {
  const { emits, executions } = getTrace(run);
  const upstream = listUpstream(run.nodes, last);
  const lostEmits = emits.filter(
    ({ parents, unreached }) => parents.length > 0 && upstream.some((id) => unreached.includes(id)),
  );
  if (lostEmits.length === 0) return null;
  const anchors = new Set(emits.flatMap(({ event, parents }) => (event.anchors.length > 0 ? parents : [])));
  const holding = executions.filter((each) => each.ackedAt !== null && !each.isSettledOnReturn && !anchors.has(each));
  for (const lost of holding.length === 0 ? [] : lostEmits) {
    // Skip stateful bolts, which ack at the next checkpoint, and windowed bolts, which anchor automatically.
    if (run.get(lost.component).written.length > 0 || isWindowed(run.nodes, lost.component)) continue;
    const own = executions.filter(({ event }) => event.task === lost.event.task);
    const nextAt = own.find(({ at }) => at > lost.at)?.at ?? Number.POSITIVE_INFINITY;
    // A subprocess has not yet seen the inputs after the tuple's parent, because they are still in its pipe.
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
 * Finds a replayed message for which a bolt upstream of `last` emits nothing, although it does in the reference run.
 */
export function findIgnoredReplay(reference: RunSummary, run: RunSummary, last: string): FaultEvidence | null {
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
 * Finds the bolt to blame when a replay had no effect on the result of `last`. That is an upstream windowed bolt if
 * there is one, and otherwise the last bolt that received the replay.
 */
export function blameIgnoredReplay(run: RunSummary, last: string): FaultEvidence | null {
  const upstream = listUpstream(run.nodes, last);
  const [message] = listFailedAndReplayed(run);
  if (message === undefined) return null;
  const { executions } = getTrace(run).follow(message.emits.at(-1) as Emit);
  const onTheWay = executions.filter(({ component }) => upstream.includes(component));
  const ignored = onTheWay.find(({ component }) => isWindowed(run.nodes, component)) ?? onTheWay.at(-1);
  return ignored === undefined ? null : explainIgnored(run, message, ignored);
}

/** Finds a replay with the wrong contents: it has another message's values, or over half of its values changed. */
export function findChangedReplay({ stableColumns }: Baseline, run: RunSummary): FaultEvidence | null {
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

/**
 * Returns true if `execute` does nothing after its ack. A kill before its return then loses nothing. That happens by
 * chance in Java, where a kill that is planned for one task interrupts the other threads anywhere.
 */
function acksLast(reference: RunSummary, component: string): boolean {
  const own = getTrace(reference).executions.filter((each) => each.component === component);
  return own.every(({ steps, ackedAt }) => ackedAt === null || steps.at(-1) === ackedAt);
}

/**
 * Returns true if later emits made up for the lost tuple: it was resent, or the last few tuples for its key are
 * identical, as when a bolt emits its whole state periodically.
 */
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

/** Determines why a bolt ignored a replay. After a crash it may have lost state, such as the other half of a pair. */
function explainIgnored(run: RunSummary, message: Message, ignored: Execution): FaultEvidence {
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

/** Finds the first point on the tuple's path at which it was no longer tracked. */
function explainDrop(
  trace: Trace,
  tuple: Emit | Execution,
  path: readonly Emit[],
): Omit<FaultEvidence, "listWitnesses"> | null {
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
