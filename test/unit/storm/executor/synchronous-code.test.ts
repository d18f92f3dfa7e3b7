/** A promise from a function whose result is needed at once is an error. Trident's cases are in its own folder. */
import assert from "node:assert/strict";
import { it } from "node:test";
import {
  type CustomStreamGrouping,
  RedisDataTypeDescription,
  RedisStoreBolt,
  TopologyBuilder,
} from "../../../../src/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt } from "../../../kit/scripted-components.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

/** The compiler refuses most of these mistakes, but users' programs run without it. */
const promising = (() => Promise.reject(new Error("never awaited"))) as () => never;
const quiet = basicBolt({ execute: () => {} });
const grouping: CustomStreamGrouping = { prepare: () => {}, chooseTasks: () => [] };
const mapper = {
  getDataTypeDescription: () => new RedisDataTypeDescription("STRING"),
  getKeyFromTuple: () => "key",
  getValueFromTuple: () => "value",
};

class UnconnectedStoreBolt extends RedisStoreBolt {
  protected override async connect(): Promise<void> {}
  protected override async disconnect(): Promise<void> {}
}

const mistakes: Record<string, (builder: TopologyBuilder) => unknown> = {
  "a component's factory": (builder) => builder.setBolt("b", promising),
  "a grouping's factory": (builder) => builder.setBolt("b", quiet).customGrouping("s", promising),
  publish: (builder) =>
    builder
      .setBolt("b", basicBolt({ prepare: (context) => context.publish("x", promising), execute: () => {} }))
      .shuffleGrouping("s"),
  registerGauge: (builder) =>
    builder
      .setBolt("b", basicBolt({ prepare: (context) => context.registerGauge("x", promising), execute: () => {} }))
      .shuffleGrouping("s"),
};
for (const method of ["declareOutputFields", "getComponentConfiguration"])
  mistakes[method] = (builder) =>
    builder.setBolt("b", () => Object.assign(quiet(), { [method]: promising })).shuffleGrouping("s");
for (const method of Object.keys(grouping))
  mistakes[method] = (builder) =>
    builder.setBolt("b", quiet).customGrouping("s", () => ({ ...grouping, [method]: promising }));
for (const method of Object.keys(mapper))
  mistakes[method] = (builder) =>
    builder
      .setBolt("b", () => new UnconnectedStoreBolt("redis://127.0.0.1:6379", { ...mapper, [method]: promising }))
      .shuffleGrouping("s");

for (const [name, addBolt] of Object.entries(mistakes))
  it(`${name} must be synchronous`, async () => {
    const run = async (): Promise<void> => {
      const builder = new TopologyBuilder();
      builder.setSpout("s", listSpout([[1]], new ListRecord()));
      addBolt(builder);
      await new VirtualCluster().complete(builder.createTopology());
    };
    await assert.rejects(run, { code: "SL-CODE-ASYNC" });
  });
