/** Looks for evidence that a killed component caused a loss. The kill alone is not evidence. */
import { isWindowed, listSpouts, listUpstream } from "../graph.ts";
import { type Baseline, type FaultEvidence, findWitnesses } from "./diagnosis.ts";
import { isMissing, isRepeated, type Place } from "./entries.ts";
import { compareEmits } from "./loss-causes.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace } from "./trace.ts";

/**
 * Returns true if a killed component may have lost state. A bolt that emitted the same tuples as in the reference run,
 * apart from duplicates, has lost none. This test does not apply to spouts, or to Trident, whose emits depend on
 * batching.
 */
export function mayHaveForgotten(baseline: Baseline, run: RunSummary, id: string): boolean {
  if (baseline.isTransactional || listSpouts(run.nodes).includes(id)) return true;
  return !compareEmits(baseline, run, id).every(isRepeated);
}

/** Blames an upstream component instead of the killed bolt if that component never emitted the missing tuples. */
export function findEarlierLoss(baseline: Baseline, run: RunSummary, dead: string, place: Place): FaultEvidence | null {
  if (run.killsOnlyAtRest || run.hasBatches) return null;
  const component = listUpstream(run.nodes, dead)
    .slice(1)
    .findLast((id) => compareEmits(baseline, run, id).some(isMissing));
  if (component === undefined) return null;
  const cause = isWindowed(run.nodes, component) ? "late-replay" : "unknown";
  return { cause, component, listWitnesses: () => findWitnesses(getTrace(run), component, place) };
}

/** Returns true if the bolt emits or prints outside `execute`, keeps no tuple unacked, and persists nothing. */
export function acksBeforeItsWork({ reference }: Baseline, component: string): boolean {
  const { deferring, executions } = getTrace(reference);
  if (reference.get(component).isSubprocess) {
    // A subprocess does all its work after `execute` returns, so check whether any output follows its last ack.
    const own = reference.record.events.filter(({ task }) => reference.getComponent(task) === component);
    return (
      own.findLastIndex(({ kind }) => kind === "print" || kind === "emit") >
      own.findLastIndex(({ kind }) => kind === "ack")
    );
  }
  const acksAtOnce = executions.every((each) => each.component !== component || each.isSettledOnReturn);
  return deferring.has(component) && acksAtOnce && reference.get(component).written.length === 0;
}
