/** Checks that the key `services` of cluster.yaml adds daemons to a cluster. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { layoutCluster } from "../../../provision/cluster/layout.ts";
import { defaultSpec, formatClusterFile, getClusterServices, parseClusterFile } from "../../../provision/index.ts";

it("services keep their usual ports, and Kafka gets the cluster's ZooKeeper and its own jars", async () => {
  const text = formatClusterFile({ ...defaultSpec, ports: 20_000, services: ["redis", "kafka", "redis"] });
  const layout = layoutCluster(await parseClusterFile(text, null), "/lab/clusters/classroom", true);
  const zooKeeper = "127.0.0.1:20001,127.0.0.1:20002,127.0.0.1:20003";
  assert.deepEqual(getClusterServices(layout), { services: ["kafka", "redis"], zooKeeper });
  assert.equal(layout.daemons.find(({ id }) => id === "kafka1")?.ports[0]?.port, 9092);
  assert.deepEqual(
    layout.software.map(({ program }) => program),
    ["apache-kafka"],
  );
});

it("an unknown service is refused", async () => {
  await assert.rejects(parseClusterFile("services: [hbase]", null), /a list of kafka, redis and mysql/);
});
