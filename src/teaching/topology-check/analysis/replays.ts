/** Finds the messages that a run replayed. */
import { isWindowed, listSpouts } from "../graph.ts";
import type { MessageRef } from "../runner.ts";
import { compareEntries, countItems, formatValue, isMissing } from "./entries.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace, listPath } from "./trace.ts";
import type { Emit } from "./trace-records.ts";

/** Lists the message of each replay that does not occur in the reference run, in replay order. */
export function listReplays(reference: RunSummary, run: RunSummary): MessageRef[] {
  const replays = getTrace(run).messages.flatMap((message) => {
    const { component, taskIndex, index, emits } = message;
    const ref = { component, taskIndex, index };
    // Subtract replays that also occur without faults. Message indexes match the reference run only for a single task.
    const isSingle = run.scenario.placement[component]?.length === 1;
    const usual = (isSingle ? getTrace(reference).findMessage(ref)?.emits.length : undefined) ?? 1;
    return emits.slice(usual).map(({ at }) => ({ ref, at }));
  });
  const resent = listResentResults(reference, run).flatMap(({ at, parents }) =>
    parents.flatMap(({ emit }) => {
      const message = emit === null ? null : listPath(emit)[0]?.message;
      if (message == null) return [];
      return [{ ref: { component: message.component, taskIndex: message.taskIndex, index: message.index }, at }];
    }),
  );
  return [...replays, ...resent].sort((a, b) => a.at - b.at).map(({ ref }) => ref);
}

/** Lists the results that an event-time window has emitted again after a failure, in place of a spout's replay. */
function listResentResults(reference: RunSummary, run: RunSummary): Emit[] {
  // A bolt may also emit equal results by itself.
  const repeating = new Set(listRepeatedResults(reference).map(({ component }) => component));
  return listRepeatedResults(run).filter(({ component }) => !repeating.has(component));
}

function listRepeatedResults(run: RunSummary): Emit[] {
  const seen = new Set<string>();
  return getTrace(run).emits.filter(({ component, parents, event: { stream, values } }) => {
    if (!isWindowed(run.nodes, component)) return false;
    const key = `${stream} ${formatValue(values)} ${parents[0]?.at} ${parents.at(-1)?.at}`;
    const isKnown = seen.has(key);
    seen.add(key);
    return isKnown;
  });
}

/** Returns true if the run has replays that a run without faults cannot imitate. */
export function hasOddReplays(reference: RunSummary, run: RunSummary): boolean {
  return hasChangedReplays(run) || listResentResults(reference, run).length > 0;
}

/** Returns true if a replay's values differ from those of the original emit. */
function hasChangedReplays(run: RunSummary): boolean {
  return getTrace(run).messages.some(
    ({ emits }) => new Set(emits.map(({ event }) => formatValue(event.values))).size > 1,
  );
}

/** Returns true if part of a replayed message's first attempt reached a task of the bolt that has not crashed since. */
export function hasFirstAttemptArrived(run: RunSummary, bolt: string): boolean {
  const trace = getTrace(run);
  return trace.messages.some(
    ({ emits: [first, replay] }) =>
      first !== undefined &&
      replay !== undefined &&
      trace.follow(first).executions.some(({ component, diedAt }) => component === bolt && diedAt === null),
  );
}

/** Returns true if the spout received an ack for each tuple that it emits in the reference run. */
export function hasDeliveredAll(reference: RunSummary, run: RunSummary, spout: string): boolean {
  const acked = getTrace(run).emits.filter(
    ({ component, response }) => component === spout && response?.isAck === true,
  );
  return !compareEntries(
    countItems(reference.get(spout).emitted),
    countItems(acked.map(({ event }) => event.values)),
  ).some(isMissing);
}

export function hasMoreEmits(reference: RunSummary, run: RunSummary): boolean {
  return listSpouts(run.nodes).some((id) => run.get(id).emitted.length > reference.get(id).emitted.length);
}

/** Returns how often a message had failed when its spout stopped replaying it, or null if no spout gave up. */
export function countFailuresUntilGivenUp(
  run: RunSummary,
): { readonly spout: string; readonly failures: number } | null {
  const message = getTrace(run).messages.find(
    ({ emits }) => emits.length > 1 && run.isForcedToFail(emits.at(-1)?.at ?? -1),
  );
  return message === undefined ? null : { spout: message.component, failures: message.emits.length };
}
