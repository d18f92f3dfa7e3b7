import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ComponentSpec, InputSpec, TopologyDescription } from "../../../../src/storm/topology/index.ts";
import { checkForApacheStorm, features, findLimitedFeatures } from "../../../../src/storm/user-code/index.ts";

const streams = {
  default: { fields: ["line", "number"], direct: false },
  named: { fields: ["line"], direct: true },
};
const spec: Omit<ComponentSpec, "id" | "kind"> = { parallelismHint: 1, streams, inputs: [], conf: {} };

/** Makes a bolt "reader" with these inputs from a spout or from a program. */
function describeReader(...inputs: readonly InputSpec[]): TopologyDescription {
  const components: ComponentSpec[] = [
    { ...spec, id: "lines", kind: "spout" },
    { ...spec, id: "program", kind: "rich-bolt", shell: ["python3", "split.py"] },
    { ...spec, id: "reader", kind: "rich-bolt", inputs },
  ];
  return { components, warnings: [] };
}

const refused: Readonly<Record<string, TopologyDescription>> = {
  groupingsOfPrograms: describeReader({
    componentId: "program",
    streamId: "default",
    grouping: { type: "custom", className: "ToTheLast" },
  }),
  directOfPrograms: describeReader({ componentId: "program", streamId: "named", grouping: { type: "direct" } }),
};
const taken = describeReader(
  { componentId: "lines", streamId: "default", grouping: { type: "custom", className: "ToTheLast" } },
  { componentId: "lines", streamId: "default", grouping: { type: "partial-key", fields: ["number"] } },
  { componentId: "lines", streamId: "default", grouping: { type: "partial-key", fields: ["line"] } },
  { componentId: "lines", streamId: "named", grouping: { type: "direct" } },
  { componentId: "program", streamId: "default", grouping: { type: "fields", fields: ["number"] } },
);

describe("a topology for Apache Storm", () => {
  it("is refused, with the feature's name, for each feature that the table marks as unsupported", () => {
    const lacking = Object.entries(features).filter(([, { onApacheStorm }]) => onApacheStorm === "no");
    assert.deepEqual(lacking.map(([id]) => id).sort(), Object.keys(refused).sort());
    for (const [id, { name }] of lacking)
      assert.throws(
        () => checkForApacheStorm(refused[id] as TopologyDescription),
        ({ code, message }: { code: string; message: string }) =>
          code === "SL-ENGINE-LACKS" && message.endsWith(name.en),
      );
  });

  it("is accepted when it uses only the supported counterparts of those features", () => {
    checkForApacheStorm(taken);
  });

  it("gets each feature that is limited on Apache Storm reported once", () => {
    const source =
      "context.registerCounter(a); context.registerGauge(b); collector.resetTimeout(tuple); redis.publish(x);";
    const found = findLimitedFeatures([source, source]).map(({ name }) => name.en);
    assert.deepEqual(found, [features.resetTimeout.name.en, features.metrics.name.en]);
  });

  it("gets no warning about SQLite once its state has moved to Redis", () => {
    const sources = ['const conf = { "topology.state.provider": "sqlite" };'];
    assert.deepEqual(findLimitedFeatures(sources), [features.states]);
    assert.deepEqual(findLimitedFeatures(sources, { "storm-lab.state.database": "redis://node1:6379/0" }), []);
  });
});
