/** Tests a batch on which a user's state always throws, which terminates the worker each time. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { isStormLabError } from "../../../src/platform/base/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { type Conf, MemoryTransactionalState, topologyDefaults } from "../../../src/storm/topology/index.ts";
import { type Guarantee, KafkaTridentSpoutOpaque, TridentTopology } from "../../../src/trident/index.ts";
import { Coordinator } from "../../sim/storm/executor/coordinator.ts";
import { createRecords, Topic } from "../connectors/fake-topic.ts";

const offsets = Array.from({ length: 20 }, (_, offset) => offset);

/** Runs one worker for each conf, one after the other. The table takes five rows at a time. */
async function runWorkers(guarantee: Guarantee, confs: readonly Conf[]) {
  const zooKeeper = new MemoryTransactionalState();
  const refused: number[] = [];
  const written: number[] = [];
  const lasting: string[] = [];
  const topology = new TridentTopology();
  topology
    .newStream("t", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }))
    .partitionPersist({ guarantee, makeState: () => ({ beginCommit() {}, commit() {} }) }, ["offset"], {
      updateState: (_state, tuples) => {
        if (tuples.length > 5) {
          refused.push(tuples.length);
          throw new Error("too many placeholders");
        }
        for (const tuple of tuples) written.push(tuple.getNumber(0));
      },
    });
  for (const conf of confs) {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const coordinator = new Coordinator({
      world,
      workers: 1,
      conf: { ...topologyDefaults, ...conf },
      makeTopology: ({ runtime }) => {
        new Topic(createRecords(offsets, "a")).serve(runtime);
        return topology.build();
      },
      restartDelayMs: () => 60_000,
      moves: () => false,
      transactional: () => zooKeeper,
    });
    coordinator.startAll();
    await world.run({ forMs: 3000 });
    for (const error of coordinator.failures)
      if (isStormLabError(error) && error.canHeal === false) lasting.push(error.code);
  }
  return { refused, written, lasting };
}

it("a refused batch is halved by the next workers if the state has no guarantee", async () => {
  assert.deepEqual(await runWorkers("none", [{}, {}, {}, {}]), { refused: [15, 15, 8], written: offsets, lasting: [] });
});

it("a refused batch keeps its size for an opaque state until the user lowers it, which is reported", async () => {
  const confs = [{}, {}, {}, { "topology.spout.max.batch.size": 5 }];
  assert.deepEqual(await runWorkers("opaque", confs), {
    refused: [15, 15, 15],
    written: offsets,
    lasting: ["SL-TRIDENT-SMALLER-REPLAY"],
  });
});
