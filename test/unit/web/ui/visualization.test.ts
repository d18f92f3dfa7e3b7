/** Tests the names of groupings in a topology's graph. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { buildVisualization, type VisualizationInput } from "../../../../src/web/ui/rest/responses/visualization.ts";

it("distinguishes a global grouping from a fields grouping", () => {
  const groupings = [{ fields: [] }, { fields: ["word"] }, { shuffle: {} }];
  const inputs = groupings.map((grouping) => [{ componentId: "split", streamId: "default" }, grouping]);
  const topology = { spouts: new Map(), bolts: new Map([["count", { common: { inputs } }]]) };
  const input = { info: { id: "t", executors: [] }, page: {}, topology } as unknown as VisualizationInput;
  assert.deepEqual(
    buildVisualization(input, false).count?.[":inputs"].map((each) => each[":grouping"]),
    ["global", "fields", "shuffle"],
  );
});
