/** Tests that a lab sees the student's own grouping on both engines. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { TopologyBuilder, toSubprocessDescription } from "../../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import { listBoltInputs } from "../../../../src/teaching/lab-engine/bolt-inputs.ts";
import { basicBolt, spout } from "../../../kit/scripted-components.ts";

it("a fields grouping is listed as such, even though it runs as a direct grouping on Apache Storm", () => {
  const builder = new TopologyBuilder();
  builder.setSpout("words", spout({ declares: ["word"], nextTuple: () => {} }));
  builder.setBolt("count", basicBolt({ execute: () => {} })).fieldsGrouping("words", ["word"]);
  const { description } = builder.createTopology();
  for (const each of [description, toSubprocessDescription(description)])
    assert.deepEqual(listBoltInputs(topologyToThrift(each, "topology.ts")), [
      { bolt: "count", source: "words", stream: "default", grouping: "fields", fields: ["word"] },
    ]);
});
