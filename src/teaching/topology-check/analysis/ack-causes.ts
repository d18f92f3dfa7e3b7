/** Finds untracked tuples, and tuples that a bolt neither acks nor fails. */
import { listSpouts } from "../graph.ts";
import type { Diagnosis } from "./diagnosis.ts";
import type { RunSummary } from "./run-summary.ts";
import { describeEmitAfterAck, describeMissingAck, describeUntracked } from "./sentences.ts";
import { getTrace, listPath } from "./trace.ts";

const property = "acked-or-failed";

/** Returns one diagnosis for each spout whose tuples are not tracked by an acker. */
export function findUntracked(run: RunSummary): Diagnosis[] {
  const trace = getTrace(run);
  const silent = listSilentBolts(run);
  return listSpouts(run.nodes).flatMap((component) => {
    const witness = trace.executions.find(({ emit, event }) => emit?.component === component && !event.isTracked);
    if (witness?.emit == null) return [];
    const sentence = describeUntracked(witness.emit, silent);
    return [
      {
        property,
        cause: "no-message-id",
        component,
        emit: witness.emit,
        sentence,
        run,
        listWitnesses: () => [witness],
      },
    ];
  });
}

/** Returns the bolts that get tuples, and neither ack nor fail any. */
export function listSilentBolts(run: RunSummary): string[] {
  const byBolt = Map.groupBy(getTrace(run).executions, ({ component }) => component);
  return [...byBolt].filter(([, own]) => !own.some(({ isSettled }) => isSettled)).map(([id]) => id);
}

/** Returns one diagnosis for each bolt that still holds a tuple whose message has failed. */
export function findMissingAcks(run: RunSummary): Diagnosis[] {
  // After a fault, a bolt may legitimately wait for a tuple that was lost.
  if (run.hasFault && run.record.ending === "complete") return [];
  if (!run.record.events.some(({ kind }) => kind === "spout-fail")) return [];
  const trace = getTrace(run);
  const held = trace.executions.filter(
    ({ event, emit, hasReturned, isSettled, diedAt }) =>
      event.isTracked &&
      hasReturned &&
      !isSettled &&
      diedAt === null &&
      emit !== null &&
      listPath(emit)[0]?.response?.isAck === false,
  );
  if (held.length === 0 && !run.hasFault) return findEmitAfterAck(run);
  return [...Map.groupBy(held, ({ component }) => component)].flatMap(([component, own]) => {
    // A fault run may be aborted just before an ack, so blame the bolt only if it did not ack the replay either.
    const byMessage = Map.groupBy(own, ({ emit }) => emit && listPath(emit)[0]?.message);
    const isStuck = (all: typeof own) => new Set(all.map(({ emit }) => emit && listPath(emit)[0])).size > 1;
    const [witness] = run.hasFault ? ([...byMessage.values()].find(isStuck) ?? []) : own;
    if (witness === undefined) return [];
    const sentence = describeMissingAck(witness, run.hasFault);
    return [{ property, cause: "missing-ack", component, sentence, run, listWitnesses: () => [witness] }];
  });
}

/**
 * Finds tuples anchored to an input that was already acked. The acker is never told about them, so a tree that is still
 * pending can never complete.
 */
function findEmitAfterAck(run: RunSummary): Diagnosis[] {
  const late = getTrace(run).emits.find(
    (emit) =>
      emit.event.anchors.length > 0 &&
      emit.parents.some(({ ackedAt }) => ackedAt !== null && ackedAt < emit.at) &&
      listPath(emit)[0]?.response?.isAck === false,
  );
  if (late === undefined || run.record.ending === "complete") return [];
  const { component, parents } = late;
  return [
    {
      property,
      cause: "early-ack",
      emit: late,
      component,
      sentence: describeEmitAfterAck(late),
      run,
      listWitnesses: () => parents,
    },
  ];
}
