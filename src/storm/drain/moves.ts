/** Waits for the new workers of a rebalanced topology. Tuples that are sent before they listen would be replayed. */
import type { ExecutorSummary, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import type { DrainContext } from "./context.ts";

/**
 * How long a drained topology stays deactivated after its new assignment, at least. Its old workers would otherwise
 * emit again just before they are stopped, and those tuples would be processed twice.
 */
export const oldWorkersExitMs = 2000;

/** `before` describes the topology before its rebalance. Gives up silently, because `status` explains why. */
export async function waitForMoves(
  { runtime, client, signal }: Pick<DrainContext, "runtime" | "client" | "signal">,
  before: TopologyInfo,
): Promise<void> {
  const { id, name } = before;
  const known = groupByWorker(before);
  const wait = { what: `the new workers of ${name}`, intervalMs: 250, timeoutMs: 60_000, signal };
  await waitFor(runtime, wait, async (waitedMs) => {
    const info = await client.calls.getTopologyInfo({ id });
    const moved = [...groupByWorker(info)].flatMap(([worker, executors]) => (known.has(worker) ? [] : executors));
    // An executor's last heartbeat may still be that of its old worker.
    const hasRestarted = ({ uptime_secs: secs }: ExecutorSummary) => secs > 0 && secs <= waitedMs / 1000 + 1;
    // Only storm-lab's nimbus waits for the workers within the rebalance.
    const isScheduled = info.status !== "REBALANCING" || before.status === "REBALANCING";
    return isScheduled && waitedMs >= oldWorkersExitMs && moved.every(hasRestarted);
  });
}

/** A worker is restarted if its slot or its tasks change, so the keys have both. */
function groupByWorker({ executors }: TopologyInfo): Map<string, ExecutorSummary[]> {
  const bySlot = Map.groupBy(executors, ({ host, port }) => `${host}:${port}`);
  const listTasks = (own: ExecutorSummary[]) =>
    own.map(({ executor_info: each }) => `${each.task_start}-${each.task_end}`);
  return new Map([...bySlot].map(([slot, own]) => [`${slot} ${listTasks(own).sort()}`, own]));
}
