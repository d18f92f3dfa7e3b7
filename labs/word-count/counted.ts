/** Finds what a running word count has read and counted, in either language. */
import type { UiTopology } from "../../src/client/index.ts";
import type { LabCluster } from "../engine/index.ts";

export interface Counted {
  /** The map of each task that counts. */
  readonly counts: readonly Readonly<Record<string, number>>[];
  readonly spouts: readonly Readonly<Record<"emitted" | "acked" | "failed" | "pending", number>>[];
  /** False: a spout task has not told its numbers yet. */
  readonly isWhole: boolean;
}

/** What the tasks of a bolt have acked. `tracked` counts the tuples that belonged to a tuple tree. */
export interface BoltAcks {
  readonly id: string;
  readonly acked: number;
  readonly tracked: number;
}

/** A Java spout that has emitted nothing for this time has nothing to read. Before, its worker may still be starting. */
const silentSecs = 30;

export async function countedBy(cluster: LabCluster, running: UiTopology): Promise<Counted> {
  if (await cluster.isJava(running.id)) return countedInJava(cluster, running);
  const published = await cluster.published(running.id);
  const spouts = published.flatMap(({ tasks }) => tasks.filter(({ kind }) => kind === "spout"));
  return {
    counts: published.flatMap(({ results }) => (results.counts ?? []) as Record<string, number>[]),
    spouts,
    isWhole: spouts.length === running.spouts.reduce((sum, { tasks }) => sum + tasks, 0),
  };
}

export async function readBoltAcks(cluster: LabCluster, { id, bolts }: UiTopology): Promise<BoltAcks[]> {
  const ids = bolts.map(({ boltId }) => boltId);
  if (await cluster.isJava(id)) return Promise.all(ids.map((boltId) => readJavaAcks(cluster, id, boltId)));
  const tasks = (await cluster.published(id)).flatMap((report) => report.tasks);
  return ids.map((boltId) => {
    const own = tasks.filter(({ componentId }) => componentId === boltId);
    // A component in Apache Storm's worker does not know the trees of its tuples.
    const tracked = own.reduce((sum, { acked, trackedAcks = acked }) => sum + trackedAcks, 0);
    return { id: boltId, acked: own.reduce((sum, { acked }) => sum + acked, 0), tracked };
  });
}

/** A bolt tells the acker of each tuple that belongs to a tree. */
async function readJavaAcks(cluster: LabCluster, topologyId: string, id: string): Promise<BoltAcks> {
  const { inputStats = [], outputStats } = await cluster.ui.component(topologyId, id, { query: { sys: "true" } });
  const acked = inputStats.find(({ stream }) => stream === "default")?.acked ?? 0;
  return { id, acked, tracked: outputStats.find(({ stream }) => stream === "__ack_ack")?.emitted ?? 0 };
}

async function countedInJava(cluster: LabCluster, { id, workers, spouts }: UiTopology): Promise<Counted> {
  const logs = await Promise.all(workers.map(({ host, port }) => cluster.workerLog(id, host, port)));
  const pages = await Promise.all(
    spouts.map(({ spoutId }) => cluster.ui.component(id, spoutId, { query: { sys: "true" } })),
  );
  return {
    counts: printedCounts(logs.join("\n")),
    spouts: pages.map(({ outputStats }) => {
      const of = (name: string) => outputStats.find(({ stream }) => stream === name);
      const { emitted = 0, acked = 0, failed = 0 } = of("default") ?? {};
      // A spout tells the acker of each tuple that has a message id.
      return { emitted, acked, failed, pending: Math.max(0, (of("__ack_init")?.emitted ?? 0) - acked - failed) };
    }),
    isWhole: pages.every(({ executors, executorStats }) => executorStats.filter(hasBegun).length === executors),
  };
}

function hasBegun({ emitted, uptimeSeconds }: Readonly<Record<"emitted" | "uptimeSeconds", number>>): boolean {
  return emitted > 0 || uptimeSeconds > silentSecs;
}

/** Returns the last map that each task has printed, from lines such as `task 7: {the=2, cow=1}`. */
function printedCounts(log: string): Record<string, number>[] {
  const last = new Map([...log.matchAll(/task (\d+): \{(.*)\}$/gm)].map(([, task, map = ""]) => [task, map]));
  return [...last.values()].map((map) =>
    Object.fromEntries([...map.matchAll(/(\S+)=(\d+)/g)].map(([, word, count]) => [word, Number(count)])),
  );
}
