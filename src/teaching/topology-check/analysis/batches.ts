/** Finds the batches that a Trident run replayed, and components that omitted tuples from a replay. */
import { listSpouts, listUpstream } from "../graph.ts";
import type { FaultEvidence } from "./diagnosis.ts";
import type { RunSummary } from "./run-summary.ts";
import { getTrace } from "./trace.ts";

/** Returns the id of each batch that has had more attempts than in the reference run. */
export function listReplayedBatches(reference: RunSummary, run: RunSummary): number[] {
  const usual = findLastAttempts(reference);
  return [...findLastAttempts(run)].filter(([txid, attempt]) => attempt > (usual.get(txid) ?? 0)).map(([txid]) => txid);
}

/** Finds the first component upstream of `last` whose final batch attempts emitted less than in the reference run. */
export function findShortenedBatch(reference: RunSummary, run: RunSummary, last: string): FaultEvidence | null {
  const [txid] = listReplayedBatches(reference, run);
  // Parallel runs are not comparable, because each task emits its own partial sums.
  if (txid === undefined || Object.values(run.scenario.placement).some((tasks) => tasks.length > 1)) return null;
  const upstream = listUpstream(run.nodes, last).slice(1);
  for (const { id: component, kind, operationSite } of run.nodes.filter(({ id }) => upstream.includes(id))) {
    const expected = measureEmits(reference, component);
    const actual = measureEmits(run, component);
    if (actual.tuples > expected.tuples || (actual.tuples === expected.tuples && actual.sum >= expected.sum)) continue;
    if (kind === "bolt" && run.get(component).died.size > 0) return null;
    const listWitnesses = () => {
      const own = getTrace(run).executions.filter(
        (each) => each.component === component && each.event.batch?.txid === txid,
      );
      return [...Map.groupBy(own, ({ event }) => event.batch?.attempt).values()].flatMap((all) => all.slice(0, 1));
    };
    const isSpout = kind === "spout" && (operationSite === undefined || run.get(component).died.size > 0);
    return { cause: isSpout ? "no-replay" : "replay-ignored", component, listWitnesses };
  }
  return null;
}

/** Returns a spout that reread its input after a crash, and so filled more batches than in the reference run. */
export function findRestartedSpout(reference: RunSummary, run: RunSummary): string | undefined {
  const findLastTxid = (each: RunSummary, spout: string) =>
    getTrace(each).emits.reduce(
      (last, { component, event }) => Math.max(last, component === spout ? (event.batch?.txid ?? 0) : 0),
      0,
    );
  return listSpouts(run.nodes).find(
    (id) => run.get(id).died.size > 0 && findLastTxid(run, id) > findLastTxid(reference, id),
  );
}

/** Returns true if a single-task component's final batch attempts emitted more than in the reference run. */
export function hasLongerBatches(reference: RunSummary, run: RunSummary, component: string): boolean {
  if (!run.hasBatches || Object.values(run.scenario.placement).some((tasks) => tasks.length > 1)) return false;
  return measureEmits(run, component).tuples > measureEmits(reference, component).tuples;
}

/**
 * Returns the last attempt number of each txid. A lost tuple or a failed commit counts as one more attempt, because a
 * retry without tuples leaves no events.
 */
function findLastAttempts({ record }: RunSummary): Map<number, number> {
  const attempts = new Map<number, number>();
  for (const { kind, batch } of record.events) {
    if (batch === undefined) continue;
    const attempt = batch.attempt + (kind === "loss" || kind === "commit-failure" ? 1 : 0);
    attempts.set(batch.txid, Math.max(attempt, attempts.get(batch.txid) ?? 0));
  }
  return attempts;
}

/**
 * Counts a component's emits, and sums their last field. The sum is needed because a counting bolt that misses some
 * input may emit just as many tuples, only with smaller counts.
 */
function measureEmits(run: RunSummary, component: string): { readonly tuples: number; readonly sum: number } {
  const attempts = findLastAttempts(run);
  const emits = getTrace(run).emits.filter(
    ({ component: id, event: { batch } }) => id === component && batch?.attempt === attempts.get(batch?.txid ?? 0),
  );
  const counts = emits.map(({ event }) => event.values.at(-1)).filter(Number.isInteger) as number[];
  return { tuples: emits.length, sum: counts.reduce((sum, count) => sum + Math.abs(count), 0) };
}
