/** Polls each topology in debug mode once a second, and reports its newest traced tuple as an event. */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { UiTupleTree } from "../../storm/client/index.ts";
import type { ClusterWatcher } from "./events/cluster-watcher.ts";

const pollIntervalMs = 1000;

export function watchTuples(
  { timers, log }: Runtime,
  watch: Pick<ClusterWatcher, "snapshot" | "log">,
  trees: (topologyId: string) => Promise<readonly UiTupleTree[]>,
): Timer {
  /** The start time of the last reported tuple, by topology. */
  const reportedMs = new Map<string, number>();
  let isPolling = false;
  const pollTopology = async (id: string): Promise<void> => {
    try {
      const newest = (await trees(id)).find(({ tuples }) => tuples.length > 0);
      if (newest === undefined || newest.startMs <= (reportedMs.get(id) ?? 0)) return;
      reportedMs.set(id, newest.startMs);
      const { component, root, messageId, tuples } = newest;
      watch.log.add([{ event: "tuple-sampled", id, component, root, messageId, values: tuples[0]?.values ?? "" }]);
    } catch (error) {
      log.warn(`Could not read the traced tuples of ${id}: ${getErrorMessage(error)}`);
    }
  };
  const poll = async (): Promise<void> => {
    if (isPolling) return;
    isPolling = true;
    const { topologies } = watch.snapshot;
    for (const id of reportedMs.keys()) if (!topologies.has(id)) reportedMs.delete(id);
    for (const [id, { isDebugged }] of topologies) if (isDebugged) await pollTopology(id);
    isPolling = false;
  };
  return timers.every(pollIntervalMs, () => void poll());
}
