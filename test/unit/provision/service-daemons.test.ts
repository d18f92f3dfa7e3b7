/** Checks that the key `services` of cluster.yaml adds daemons to a cluster. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { layoutCluster } from "../../../provision/cluster/compute-layout.ts";
import { listServiceDaemons } from "../../../provision/cluster/service-daemons.ts";
import { defaultSpec, formatClusterFile, getClusterServices, parseClusterFile } from "../../../provision/index.ts";

it("Kafka gets the cluster's ZooKeeper and its own jars", async () => {
  const text = formatClusterFile({ ...defaultSpec, ports: 20_000, services: ["redis", "kafka", "redis"] });
  const layout = layoutCluster(await parseClusterFile(text, null), "/lab/clusters/classroom", true);
  const zooKeeper = "127.0.0.1:20001,127.0.0.1:20002,127.0.0.1:20003";
  assert.deepEqual(getClusterServices(layout), { services: ["kafka", "redis"], zooKeeper });
  assert.deepEqual(
    layout.software.map(({ program }) => program),
    ["apache-kafka"],
  );
});

for (const [settings, expected] of [
  ["ports: classic", [9092, 6379, 3306]],
  ["ports: 20000", [20_098, 20_099, 20_030]],
  ["ports: classic\nservicePorts: { redis: 9379 }", [9092, 9379, 3306]],
  ["ports: 20000\ntarget: containers", [9092, 6379, 3306]],
] as const)
  it(`the services' ports with ${JSON.stringify(settings)}`, async () => {
    const spec = await parseClusterFile(`${settings}\nservices: [kafka, redis, mysql]`, null);
    assert.deepEqual(await parseClusterFile(formatClusterFile(spec), null), spec);
    const { daemons } = layoutCluster(spec, "/lab/clusters/classroom", true);
    assert.deepEqual(
      listServiceDaemons(daemons).map(({ ports }) => ports[0]?.port),
      expected,
    );
  });

it("an unknown service is refused", async () => {
  await assert.rejects(parseClusterFile("services: [hbase]", null), /a list of kafka, redis and mysql/);
});
