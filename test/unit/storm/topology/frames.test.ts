import assert from "node:assert/strict";
import { test } from "node:test";
import {
  BaseRichBolt,
  type HostedBolt,
  type IRichBolt,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyFrame,
} from "../../../../src/storm/topology/index.ts";
import { LineSpout, SinkBolt } from "./components.ts";

/** A bolt that requires the helper components of `frame`, and declares the stream "mark". */
class Marking extends BaseRichBolt {
  readonly frame = frame;
  override prepare(): void {}
  override execute(): void {}
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declareStream("mark", ["n"]);
  }
}

class MarkSpout extends LineSpout {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declareStream("mark", ["n"]) as never;
  }
}

const checked: string[] = [];
const frame: TopologyFrame = {
  spoutId: "marks",
  streamId: "mark",
  check: (components) => void checked.push(components.map(({ id }) => id).join(" ")),
  makeSpout: () => new MarkSpout(),
  wrap: () => new Marking(),
};

class ProxyConnection implements HostedBolt {
  readonly componentKind = "hosted-bolt";
  executor(): IRichBolt {
    return new Marking();
  }
  declareOutputFields(): void {}
}

test("a component's required helper spout is added once, and its stream reaches every bolt along all inputs", () => {
  const builder = new TopologyBuilder();
  builder.setSpout("a", new LineSpout());
  builder.setSpout("b", new LineSpout());
  builder
    .setBolt("first", new ProxyConnection(), 2)
    .shuffleGrouping("a")
    .shuffleGrouping("b")
    .shuffleGrouping("a", "errors");
  builder
    .setBolt("plain", () => new SinkBolt())
    .allGrouping("first", "mark")
    .shuffleGrouping("b");
  builder.setBolt("last", () => new ProxyConnection()).globalGrouping("first", "mark");
  const topology = builder.createTopology();
  const marks = topology.description.components.map(({ id, inputs }) => {
    const sources = inputs.filter(({ streamId, grouping }) => streamId === "mark" && grouping.type === "all");
    return [id, sources.map(({ componentId }) => componentId).join(" ")].join(": ");
  });
  assert.deepEqual(marks, ["a: ", "b: ", "first: marks", "last: first", "marks: ", "plain: first first marks"]);
  assert.ok(topology.makeComponent("plain") instanceof Marking);
  assert.ok(topology.makeComponent("marks") instanceof MarkSpout);
  assert.deepEqual(checked, ["a b first last plain"]);
});

test("a topology gets no helper components if no component requires them", () => {
  const builder = new TopologyBuilder();
  builder.setSpout("a", new LineSpout());
  builder.setBolt("plain", () => new SinkBolt()).shuffleGrouping("a");
  assert.equal(builder.createTopology().description.components.length, 2);
});
