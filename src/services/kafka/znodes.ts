/** Manages Kafka's znodes, which must be created and deleted together with the broker's data folder. */
import { isStormLabError } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { listSubtree, type ZooKeeperClient } from "../../zookeeper/index.ts";
import { otherKafkaError } from "../errors.ts";
import { getUsualAddress, serviceHost } from "../index.ts";

/** The znode in which a run records its process as the owner. Kafka itself leaves it empty. */
const markedPath = "/brokers";
const brokerPath = "/brokers/ids/0";

/** Kafka's top-level znodes, with `markedPath` to be removed last. Source: ZkData.scala of Kafka 3.9. */
const kafkaPaths = [
  ...["/admin", "/cluster", "/config", "/consumers", "/controller", "/controller_epoch", "/feature"],
  ...["/isr_change_notification", "/latest_producer_id_block", "/log_dir_event_notification", markedPath],
];

/**
 * Reserves Kafka's znodes in a ZooKeeper that outlives this run.
 * Throws SL-SERVICE-ZOOKEEPER if any belongs to somebody else.
 */
export async function claimKafkaZnodes(client: ZooKeeperClient, runtime: Runtime): Promise<void> {
  const { processes } = runtime;
  await removeAbandonedZnodes(client, runtime);
  for (const path of kafkaPaths.toReversed())
    if ((await client.exists(path)) !== null) throw otherKafkaError(getUsualAddress("zookeeper"), path);
  await client.create(markedPath, Buffer.from(`storm-lab ${processes.pid} ${processes.getIdentity(processes.pid)}`));
}

/** Removes the znodes left behind by a run that was killed. */
export async function removeAbandonedZnodes(client: ZooKeeperClient, { processes }: Runtime): Promise<void> {
  const mark = (await client.getData(markedPath))?.data?.toString() ?? "";
  const [, pid, identity] = /^storm-lab (\d+) (\S+)$/.exec(mark) ?? [];
  if (pid !== undefined && processes.getIdentity(Number(pid)) !== identity) await removeKafkaZnodes(client);
}

export async function removeKafkaZnodes(client: ZooKeeperClient): Promise<void> {
  for (const root of kafkaPaths) {
    // Ephemeral znodes may disappear at any moment, when the broker's session ends.
    const paths = await listSubtree(client, root).catch((error: unknown) => {
      if (isStormLabError(error, "SL-ZK-NO-NODE")) return [];
      throw error;
    });
    for (const path of paths.reverse()) await client.delete(path);
  }
}

/**
 * Removes the znodes of a dead broker at our `port`. After `kill -9` they remain until its session expires, and a new
 * broker exits if it finds them.
 */
export async function removeDeadBroker(client: ZooKeeperClient, port: number): Promise<void> {
  const read = async (path: string) => (await client.getData(path))?.data?.toString() ?? "";
  if (!(await read(brokerPath)).includes(`//${serviceHost}:${port}"`)) return;
  if (/"brokerid":0\b/.test(await read("/controller"))) await client.delete("/controller");
  await client.delete(brokerPath);
}
