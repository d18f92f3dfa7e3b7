/** Rebalances a topology once it has finished its pending tuples, which the user's wait time may be too short for. */
import type { ExecutorSummary, RebalanceOptions, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import { oldWorkersExitMs } from "../nimbus/index.ts";
import { type DrainContext, drainTopology, fetchDrainable } from "./drain.ts";
import { javaWindowsKey } from "./java-windows.ts";
import type { SavepointContext } from "./savepoint/context.ts";
import { runAtRest } from "./savepoint/take-savepoint.ts";

/** Long enough for the workers to notice the deactivation. */
const waitAtRestSecs = 2;

/** A topology without states, positions or saved windows is left to nimbus, which deactivates it and waits. */
export async function rebalanceTopology(
  context: DrainContext & { readonly savepoints: SavepointContext },
  name: string,
  options: RebalanceOptions,
): Promise<void> {
  const { client, savepoints, onEvent } = context;
  const running = await fetchDrainable(client.calls, name);
  if (running !== null && javaWindowsKey in running.conf.values) return rebalanceJavaWindows(context, name, options);
  if (running?.isSavable !== true || !running.hasStats) return client.calls.rebalance({ name, options });
  const timeoutSecs = running.conf.getNumber("topology.message.timeout.secs");
  onEvent({ type: "draining", name, timeoutSecs });
  await runAtRest(savepoints, { name, timeoutSecs }, (isAtRest) =>
    client.calls.rebalance({
      name,
      options: { ...options, wait_secs: options.wait_secs ?? (isAtRest ? waitAtRestSecs : undefined) },
    }),
  );
}

/** Java's spouts can't be paused without a deactivation, so the topology must be activated again afterwards. */
async function rebalanceJavaWindows(context: DrainContext, name: string, options: RebalanceOptions): Promise<void> {
  const { runtime, client } = context;
  const { calls } = client;
  const lease = await drainTopology(context, name);
  if (lease === null) return calls.rebalance({ name, options });
  try {
    const before = new Set(groupByWorker(await calls.getTopologyInfoByName({ name })).keys());
    await calls.rebalance({ name, options: { ...options, wait_secs: 0 } });
    // Storm's Netty client drops the tuples for a worker that isn't listening yet.
    const wait = { what: `the new workers of ${name}`, intervalMs: 250, timeoutMs: 60_000 };
    await waitFor(runtime, wait, async (waitedMs) => {
      const info = await calls.getTopologyInfoByName({ name });
      const moved = [...groupByWorker(info)].flatMap(([worker, executors]) => (before.has(worker) ? [] : executors));
      // An executor's last heartbeat may still be that of its old worker.
      const hasRestarted = ({ uptime_secs: secs }: ExecutorSummary) => secs > 0 && secs <= waitedMs / 1000 + 1;
      return info.status !== "REBALANCING" && waitedMs >= oldWorkersExitMs && moved.every(hasRestarted);
    });
  } finally {
    await lease.release();
  }
}

/** A worker is restarted if its slot or its tasks change, so the keys have both. */
function groupByWorker({ executors }: TopologyInfo): Map<string, ExecutorSummary[]> {
  const bySlot = Map.groupBy(executors, ({ host, port }) => `${host}:${port}`);
  const listTasks = (own: ExecutorSummary[]) =>
    own.map(({ executor_info: each }) => `${each.task_start}-${each.task_end}`);
  return new Map([...bySlot].map(([slot, own]) => [`${slot} ${listTasks(own).sort()}`, own]));
}
