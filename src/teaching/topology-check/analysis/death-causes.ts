/** Looks for evidence that a killed component has caused a loss. Its death alone is none. This code is pure. */
import { isWindowed, listSpouts, listUpstream } from "../graph.ts";
import { type Baseline, type Evidence, findWitnesses } from "./diagnosis.ts";
import { isMissing, isRepeated, type Place } from "./entries.ts";
import { compareEmits } from "./loss-causes.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace } from "./trace.ts";

/** A bolt that has emitted just what it should has forgotten nothing. Trident's tuples depend on their batches. */
export function mayHaveForgotten(baseline: Baseline, run: RunSummary, id: string): boolean {
  if (baseline.isTransactional || listSpouts(run.nodes).includes(id)) return true;
  return !compareEmits(baseline, run, id).every(isRepeated);
}

/** A bolt that has lost nothing at rest is not at fault for tuples that an earlier bolt has never sent it. */
export function findEarlierLoss(baseline: Baseline, run: RunSummary, dead: string, place: Place): Evidence | null {
  if (run.killsOnlyAtRest || run.hasBatches) return null;
  const component = listUpstream(run.nodes, dead)
    .slice(1)
    .findLast((id) => compareEmits(baseline, run, id).some(isMissing));
  if (component === undefined) return null;
  const cause = isWindowed(run.nodes, component) ? "late-replay" : "unknown";
  return { cause, component, listWitnesses: () => findWitnesses(getTrace(run), component, place) };
}

/** Returns true if the bolt emits or prints between its tuples, holds none of them, and saves nothing. */
export function acksBeforeItsWork({ reference }: Baseline, component: string): boolean {
  const { deferring, executions } = getTrace(reference);
  if (reference.get(component).isSubprocess) {
    // All its steps may come after `execute`, so their order tells.
    const own = reference.record.events.filter(({ task }) => reference.getComponent(task) === component);
    return (
      own.findLastIndex(({ kind }) => kind === "print" || kind === "emit") >
      own.findLastIndex(({ kind }) => kind === "ack")
    );
  }
  const acksAtOnce = executions.every((each) => each.component !== component || each.isSettledOnReturn);
  return deferring.has(component) && acksAtOnce && reference.get(component).written.length === 0;
}
