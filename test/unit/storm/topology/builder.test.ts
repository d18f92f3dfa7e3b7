import assert from "node:assert/strict";
import { test } from "node:test";
import {
  Fields,
  type InputSpec,
  TopologyBuilder,
  type TopologyDescription,
  Values,
} from "../../../../src/storm/topology/index.ts";
import { LineSpout, SinkBolt, SplitBolt } from "./components.ts";

function describeTopology(build: (builder: TopologyBuilder) => void): TopologyDescription {
  const builder = new TopologyBuilder();
  build(builder);
  return builder.createTopology().description;
}

function getComponent(description: TopologyDescription, id: string) {
  const found = description.components.find((candidate) => candidate.id === id);
  assert.ok(found !== undefined);
  return found;
}

function formatInput({ componentId, streamId, grouping }: InputSpec): string {
  assert.equal(componentId, "spout");
  return `${streamId} ${grouping.type}${"fields" in grouping ? `(${grouping.fields})` : ""}`;
}

test("a topology's description is plain data that round-trips through JSON", () => {
  const description = describeTopology((builder) => {
    const lines = builder.setSpout("lines", new LineSpout(), 2);
    const words = builder.setBolt("words", new SplitBolt(), 4).shuffleGrouping(lines).setNumTasks(8);
    builder.setBolt("count", new SinkBolt()).fieldsGrouping(words, ["word"]);
  });
  assert.deepEqual(JSON.parse(JSON.stringify(description)), {
    components: [
      {
        id: "count",
        kind: "basic-bolt",
        parallelismHint: 1,
        streams: {},
        inputs: [{ componentId: "words", streamId: "default", grouping: { type: "fields", fields: ["word"] } }],
        conf: {},
      },
      {
        id: "lines",
        kind: "spout",
        parallelismHint: 2,
        streams: {
          default: { fields: ["line", "number"], direct: false },
          errors: { fields: ["message"], direct: false },
          orders: { fields: ["order"], direct: true },
        },
        inputs: [],
        conf: {},
      },
      {
        id: "words",
        kind: "rich-bolt",
        parallelismHint: 4,
        streams: { default: { fields: ["word", "num"], direct: false } },
        inputs: [{ componentId: "lines", streamId: "default", grouping: { type: "shuffle" } }],
        conf: { "topology.tasks": 8 },
      },
    ],
    warnings: [],
  });
});

test("components are in the order of their ids, whatever the order of the calls", () => {
  const ids = ["b", "B", "a10", "a9", "_", "词"];
  const orders = [ids, ids.toReversed(), ids.toSorted()].map((order) =>
    describeTopology((builder) => {
      for (const id of order) builder.setSpout(id, new LineSpout());
    }).components.map(({ id }) => id),
  );
  for (const order of orders) assert.deepEqual(order, ["B", "_", "a10", "a9", "b", "词"]);
});

test("each grouping is recorded, on the default stream or a named one, by handle or by id", () => {
  const description = describeTopology((builder) => {
    const spout = builder.setSpout("spout", new LineSpout());
    const addSink = (index: number) => builder.setBolt(`sink${index}`, new SinkBolt());
    addSink(0).shuffleGrouping(spout).localOrShuffleGrouping("spout", "errors");
    addSink(1).fieldsGrouping(spout, new Fields("number", "line")).fieldsGrouping(spout, "errors", ["message"]);
    addSink(2).partialKeyGrouping("spout", ["line"]).partialKeyGrouping(spout, "errors", new Fields("message"));
    addSink(3).allGrouping(spout).globalGrouping("spout", "errors");
    addSink(4).noneGrouping(spout).directGrouping(spout, "orders");
  });
  const inputs = description.components.flatMap((each) => each.inputs.map(formatInput));
  assert.deepEqual(inputs, [
    "default shuffle",
    "errors local-or-shuffle",
    "default fields(number,line)",
    "errors fields(message)",
    "default partial-key(line)",
    "errors partial-key(message)",
    "default all",
    "errors global",
    "default none",
    "orders direct",
  ]);
});

test("the last grouping of a stream wins, as in Storm, with a warning", () => {
  const description = describeTopology((builder) => {
    const spout = builder.setSpout("spout", new LineSpout());
    builder
      .setBolt("sink", new SinkBolt())
      .customGrouping(spout, { prepare: () => {}, chooseTasks: () => [] })
      .shuffleGrouping(spout, "errors")
      .allGrouping(spout)
      .globalGrouping("spout");
  });
  assert.deepEqual(getComponent(description, "sink").inputs.map(formatInput), ["default global", "errors shuffle"]);
  assert.deepEqual(
    description.warnings.map(({ en }) => en),
    ['bolt "sink" subscribes to stream "default" of "spout" twice; only the last grouping is used'],
  );
});

test("a handle exposes its id, and a bolt may subscribe to a component that is declared later", () => {
  const builder = new TopologyBuilder();
  const sink = builder.setBolt("sink", new SinkBolt());
  sink.shuffleGrouping(builder.setSpout("spout", new LineSpout()));
  assert.equal(sink.id, "sink");
  assert.equal(builder.createTopology().description.components.length, 2);
});

test("the builder's conf calls set Storm's keys, over the component's own", () => {
  class ConfiguredServer extends LineSpout {
    getComponentConfiguration() {
      return { "topology.max.spout.pending": 5, "topology.debug": true, own: 1 };
    }
  }
  const description = describeTopology((builder) => {
    builder
      .setSpout("spout", new ConfiguredServer())
      .setMaxSpoutPending(7)
      .setMaxTaskParallelism(3)
      .setMemoryLoad(128, 16)
      .setCPULoad(50)
      .addResource("gpu", 1)
      .addResource("net", 2)
      .addConfiguration("mine", [1])
      .addConfigurations({ yours: null });
    builder.setBolt("sink", new SinkBolt()).shuffleGrouping("spout").setDebug(false);
  });
  assert.deepEqual(getComponent(description, "spout").conf, {
    "topology.max.spout.pending": 7,
    "topology.debug": true,
    own: 1,
    "topology.max.task.parallelism": 3,
    "topology.component.resources.onheap.memory.mb": 128,
    "topology.component.resources.offheap.memory.mb": 16,
    "topology.component.cpu.pcore.percent": 50,
    "topology.component.resources.map": { gpu: 1, net: 2 },
    mine: [1],
    yours: null,
  });
  assert.deepEqual(getComponent(description, "sink").conf, { "topology.debug": false });
});

test("a topology-wide key in a component's conf gets a warning that it has no effect", () => {
  const { warnings } = describeTopology((builder) => {
    const spout = builder.setSpout("spout", new LineSpout()).setNumTasks(2).setMaxSpoutPending(7);
    spout.addConfiguration("topology.message.timeout.secs", 7).addConfiguration("own.key", 7);
  });
  assert.deepEqual(
    warnings.map(({ en }) => en),
    [
      'topology.message.timeout.secs has no effect in the configuration of component "spout", because it is a topology-wide setting',
    ],
  );
});

test("a created topology's description is unaffected by later builder calls", () => {
  const builder = new TopologyBuilder();
  const spout = builder.setSpout("spout", new LineSpout());
  const sink = builder.setBolt("sink", new SinkBolt()).shuffleGrouping(spout);
  const { description } = builder.createTopology();
  const before = structuredClone(description);
  sink.allGrouping(spout, "errors").setNumTasks(3);
  builder.setBolt("more", new SinkBolt()).shuffleGrouping(spout);
  assert.deepEqual(description, before);
  assert.equal(builder.createTopology().description.components.length, 3);
});

test("new Values(…) returns a plain array of its arguments", () => {
  const values = new Values("storm", undefined, [1]);
  assert.ok(Array.isArray(values));
  assert.deepEqual(values, ["storm", undefined, [1]]);
  assert.equal(Object.getPrototypeOf(values), Array.prototype);
  assert.deepEqual(new Values(3), [3], "one number is a value and no length");
  assert.deepEqual(new Values(), []);
});

test("Fields looks up names by index and indexes by name, and prints as a list", () => {
  const fields = new Fields("word", "num");
  assert.equal(fields.size, 2);
  assert.equal(fields.get(1), "num");
  assert.equal(fields.get(2), undefined);
  assert.equal(fields.indexOf("num"), 1);
  assert.equal(fields.indexOf("none"), -1);
  assert.ok(fields.contains("word") && !fields.contains("none"));
  assert.equal(String(fields), "[word, num]");
});
