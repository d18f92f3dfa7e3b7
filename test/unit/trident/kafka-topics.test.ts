/** Submits a Trident topology again with another list of Kafka topics. */
import assert from "node:assert/strict";
import { it } from "node:test";
import {
  FailedException,
  MemoryTransactionalState,
  type TopologyContext,
  toSystemContext,
} from "../../../src/storm/topology/index.ts";
import { KafkaTridentSpoutOpaque, TridentTopology } from "../../../src/trident/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createRecords, Topic } from "../connectors/fake-topic.ts";

it("a removed topic's uncommitted batch is replayed, and its later records wait until it is back", async () => {
  const cluster = new VirtualCluster();
  const transactional = new MemoryTransactionalState();
  const share = (context: TopologyContext) => Object.assign(toSystemContext(context), { transactional });
  const topic = new Topic(createRecords([0], "a"));
  topic.names.push("u");
  topic.serve(cluster.runtime);
  const run = async (topics: string[], fails = false) => {
    const spout = new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics });
    const getCoordinator = spout.getCoordinator.bind(spout);
    spout.getCoordinator = (id, conf, context) => getCoordinator(id, conf, share(context));
    const seen: string[] = [];
    const topology = new TridentTopology();
    topology.newStream<"topic" | "value">("records", spout).peek((tuple) => {
      if (fails) throw new FailedException("not yet");
      seen.push(`${tuple.getStringByField("topic")} ${tuple.getStringByField("value")}`);
    });
    const running = await cluster.submit(topology.build(), {});
    await cluster.world.run({ forMs: 5000 });
    await cluster.finish(running.kill(), "the end");
    return seen.sort();
  };
  await run(["t"], true);
  topic.partitions[0]?.push(...createRecords([1], "a"));
  assert.deepEqual(await run(["u"]), ["t a0", "u a0", "u a1"]);
  assert.deepEqual(await run(["t", "u"]), ["t a1"]);
});
