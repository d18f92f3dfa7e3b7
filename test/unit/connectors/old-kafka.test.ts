/** Tests that a broker or a record format that is too old is reported as such. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { it } from "node:test";
import {
  getKafkaClients,
  type KafkaReader,
  loadKafkaReader,
  replaceKafkaClients,
} from "../../../src/connectors/index.ts";
import { KafkaSpout, TopologyBuilder } from "../../../src/index.ts";
import { KafkaTridentSpoutOpaque, TridentTopology } from "../../../src/trident/index.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";
import { createRecords, Topic } from "./fake-topic.ts";

const source = { bootstrapServers: "none", topics: ["t"] };

for (const [fetchVersion, isOld] of [
  [5, true],
  [10, false],
  ["unknown", false],
] as const)
  it(`a failing broker with version ${fetchVersion} of Fetch is ${isOld ? "" : "not "}reported as too old`, async () => {
    // The fake broker responds only to version 0 of ApiVersions (API key 18), unless it dies at that moment.
    await using server = createServer((socket) => {
      socket
        .on("error", () => {})
        .on("data", (request: Buffer) => {
          if (request.readInt16BE(4) !== 18 || request.readInt16BE(6) !== 0) socket.end();
          else if (fetchVersion === "unknown") socket.resetAndDestroy();
          else
            socket.write(
              Buffer.from([0, 0, 0, 16, ...request.subarray(8, 12), 0, 0, 0, 0, 0, 1, 0, 1, 0, 0, 0, fetchVersion]),
            );
        });
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const bootstrapServers = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const reader = await loadKafkaReader({
      ...source,
      bootstrapServers,
      groupId: "g",
      clientId: "c",
      isolationLevel: "read_uncommitted",
    });
    const fetching = reader.fetch(1, []).finally(() => reader.close());
    await assert.rejects(fetching, (error) => withCode("SL-KAFKA-VERSION")(error) === isOld);
  });

it("both spouts report an old record format", async () => {
  const builder = new TopologyBuilder();
  builder.setSpout("t", new KafkaSpout({ ...source, groupId: "g" }));
  const trident = new TridentTopology();
  trident.newStream("t", new KafkaTridentSpoutOpaque(source));
  for (const topology of [builder.createTopology(), trident.build()]) {
    const cluster = new VirtualCluster();
    const reader: KafkaReader = {
      ...new Topic(createRecords([0], "a")).createReader(cluster.runtime),
      fetch: async (_leader, positions) => positions.map((position) => ({ ...position, kind: "old format" })),
    };
    replaceKafkaClients(cluster.runtime, { ...getKafkaClients(cluster.runtime), openReader: async () => reader });
    await cluster.submit(topology);
    await cluster.runUntil(() => cluster.errors.length > 0, "an error");
    assert.match(cluster.errors[0]?.message ?? "", /t-0 from offset 0 .*old format/);
  }
});
