/** Checks that a stored topology still runs when a later version builds it with a stream of chunks. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { chunkStreamPrefix } from "../../../../src/storm/topology/index.ts";
import { findDifference } from "../../../../src/storm/user-code/load/code-difference.ts";
import { FixedBatchSpout, MemoryMapStateFactory, TridentTopology } from "../../../../src/trident/index.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";
import { quick } from "../../trident/harness.ts";

it("runs a reducer that was submitted without a stream of chunks", async () => {
  const rows = Array.from({ length: 3000 }, (_, index) => [index % 2 === 0 ? "tea" : "rice"]);
  const counting = { init: () => 0, reduce: (count: number) => count + 1 };
  const topology = new TridentTopology();
  topology
    .newStream("rows", new FixedBatchSpout(["word"], rows.length, ...rows))
    .groupBy(["word"])
    .persistentAggregate(new MemoryMapStateFactory<number>("counts"), ["word"], counting, ["count"]);
  const made = topology.build();
  const components = made.description.components.map((spec) => ({
    ...spec,
    streams: Object.fromEntries(Object.entries(spec.streams).filter(([id]) => !id.startsWith(chunkStreamPrefix))),
    inputs: spec.inputs.filter(({ streamId }) => !streamId.startsWith(chunkStreamPrefix)),
  }));
  const description = { ...made.description, components };
  assert.notDeepEqual(description, made.description);
  assert.equal(findDifference(description, made.description), null);
  const { results } = await new VirtualCluster().complete({ ...made, description }, quick);
  assert.deepEqual(structuredClone(results), { counts: { tea: 1500, rice: 1500 } });
});
