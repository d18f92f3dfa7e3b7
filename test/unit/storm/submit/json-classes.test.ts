import assert from "node:assert/strict";
import { it } from "node:test";
import { ShellBolt, TopologyBuilder } from "../../../../src/index.ts";
import { registerJsonClasses, unregisterJsonClasses } from "../../../../src/storm/submit/apache.ts";
import { spout } from "../../../kit/scripted-components.ts";

const key = "topology.kryo.register";

it("Storm's JSON classes are registered with Kryo only for shell components, and other registrations are kept", () => {
  const builder = new TopologyBuilder();
  builder.setSpout("prices", spout({ declares: { default: ["price"] }, nextTuple: () => {} }));
  assert.deepEqual(registerJsonClasses(builder.createTopology().description, {}, {}), {});
  builder.setBolt("show", new ShellBolt("python3", "show.py")).shuffleGrouping("prices");
  const { description } = builder.createTopology();
  const sent = registerJsonClasses(description, {}, {});
  assert.ok((sent[key] as string[]).includes("java.math.BigDecimal"));
  assert.deepEqual(unregisterJsonClasses(sent), {});
  const own = { [key]: [{ "a.B": "a.Serializer" }] };
  const cluster = { [key]: ["a.C"] };
  assert.deepEqual(unregisterJsonClasses(registerJsonClasses(description, own, cluster)), own);
  assert.deepEqual(unregisterJsonClasses(registerJsonClasses(description, {}, cluster)), cluster);
});
