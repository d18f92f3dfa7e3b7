/** Tests that records which Kafka deleted before they were read are counted once, even across worker restarts. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { DeletedRecords } from "../../../src/connectors/index.ts";
import { createClusterTask } from "../../kit/summing-loss-store.ts";

it("a Trident stream counts each deleted offset once, but counts a recreated topic separately", async () => {
  const { losses, context } = createClusterTask();
  for (const [topicId, from, to, total] of [
    ["a", 4, 6, 2],
    ["a", 10, 12, 4],
    ["a", 0, 2, 6],
    ["a", 1, 11, 12],
    ["a", 0, 12, 12],
    ["b", 0, 3, 15],
  ] as const) {
    await new DeletedRecords(context, "in").add({ topic: "t", partition: 0, topicId, from, to });
    assert.equal(losses.total, total);
  }
});

it("an ordinary spout that restarts at an older offset does not count already read records as deleted", async () => {
  const { losses, context } = createClusterTask();
  for (const [from, to] of [
    [3, 50],
    [0, 50],
    [0, 52],
  ] as const)
    await new DeletedRecords(context, null).add({ topic: "t", partition: 0, from, to });
  assert.equal(losses.total, 49);
});
