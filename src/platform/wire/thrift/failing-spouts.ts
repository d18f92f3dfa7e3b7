/** Finds spouts through which nothing flows, although their workers live. This code is pure. */
import type { ExecutorStats } from "./storm/executor-stats.ts";
import type { TopologyInfo } from "./storm/topology-info.ts";

/** A replay after one lost worker is acked within this time. */
const failingSecsMin = 4;

/**
 * Returns the spouts with an executor whose tuples fail while none is acked.
 * Java workers show that only for the last ten minutes.
 */
export function findFailingSpouts({ executors }: Pick<TopologyInfo, "executors">): string[] {
  const failing = executors.filter(({ stats }) => stats !== undefined && isFailing(stats));
  return [...new Set(failing.map(({ component_id }) => component_id))].sort();
}

function isFailing({ specific: { spout }, failing_secs: failingSecs = 0 }: ExecutorStats): boolean {
  const isCounted = (byStream?: ReadonlyMap<string, number>) =>
    [...(byStream?.values() ?? [])].some((count) => count > 0);
  if (!isCounted(spout?.failed.get("600"))) return false;
  return failingSecs >= failingSecsMin || !isCounted(spout?.acked.get("600"));
}
