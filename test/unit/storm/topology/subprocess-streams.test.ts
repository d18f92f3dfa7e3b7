import assert from "node:assert/strict";
import { it } from "node:test";
import { ShellBolt, TopologyBuilder } from "../../../../src/index.ts";
import { listSubprocessStreams, toSubprocessDescription } from "../../../../src/storm/topology/index.ts";
import { topologyFromThrift, topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import { basicBolt, spout } from "../../../kit/scripted-components.ts";

class Program extends ShellBolt {
  override declareOutputFields(declarer: Parameters<ShellBolt["declareOutputFields"]>[0]): unknown {
    return declarer.declare(["word"]);
  }
}

const builder = new TopologyBuilder();
builder.setSpout("keyed", spout({ declares: ["word"], nextTuple: () => {} }));
builder.setSpout("plain", spout({ declares: ["word"], nextTuple: () => {} }));
builder.setBolt("program", new Program("python3", "-u", "a.py")).shuffleGrouping("keyed");
builder
  .setBolt("count", basicBolt({ execute: () => {} }))
  .fieldsGrouping("keyed", ["word"])
  .shuffleGrouping("plain")
  .fieldsGrouping("program", ["word"]);
const { description } = builder.createTopology();
const sent = toSubprocessDescription(description);

it("on Apache Storm, our fields groupings become direct, and streams read by external programs stay unencoded", () => {
  const types = sent.components.map(({ inputs }) => inputs.map(({ grouping }) => grouping.type));
  assert.deepEqual(types, [["direct", "shuffle", "fields"], [], [], ["direct"]]);
  const streams = listSubprocessStreams(sent.components[0]?.conf ?? {});
  assert.deepEqual(
    streams.map(({ componentId, isEncoded }) => `${componentId} ${isEncoded}`),
    ["keyed false", "plain true"],
  );
});

it("a migration back from Apache Storm finds the user's groupings and conf", () => {
  assert.deepEqual(
    topologyFromThrift(topologyToThrift(sent, "a.ts")),
    topologyFromThrift(topologyToThrift(description, "a.ts")),
  );
});
