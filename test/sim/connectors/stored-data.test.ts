/** Loads a Kafka spout's position from the ZooKeeper data of each release. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { GroupPositions } from "../../../src/connectors/kafka/group-positions.ts";
import type { KafkaReader, PartitionInfo } from "../../../src/services/kafka/client/index.ts";
import { TransactionalZnodes } from "../../../src/storm/cluster-state/index.ts";
import { getTransactionalSettings } from "../../../src/storm/conf/index.ts";
import type { SystemContext } from "../../../src/storm/topology/index.ts";
import { startMasters } from "../../kit/stored-data/masters.ts";
import { storedData } from "../../kit/stored-data/unpack.ts";

for (const stored of storedData)
  describe(`a cluster of ${stored.name}`, () => {
    it("has the position of a Kafka spout", async () => {
      const { runtime, conf, finish } = await startMasters(stored);
      const transactional = new TransactionalZnodes(runtime, getTransactionalSettings(conf));
      const context = {
        transactional,
        conf: {},
        components: [],
        topologyName: "kafka-bolt-rows",
      } as unknown as SystemContext;
      // Kafka itself has the group's offset. Only the stored position knows the topic's id.
      const reader = { fetchCommitted: async () => new Map([["lines-0", 3]]) } as unknown as KafkaReader;
      const partition = { topic: "lines", partition: 0 } as PartitionInfo;
      const position = (await finish(new GroupPositions(context, reader, "kafka-bolt-rows").load([partition]))).get(
        "lines-0",
      );
      assert.equal(position?.position, 3);
      assert.match(position?.topicId ?? "", /^[0-9a-f-]{36}$/);
    });
  });
