import assert from "node:assert/strict";
import { it } from "node:test";
import { KafkaSpout, TopologyBuilder } from "../../../../src/index.ts";
import { requireOwnGroups } from "../../../../src/storm/submit/shared-group.ts";
import { topologyToThrift } from "../../../../src/storm/user-code/index.ts";

/** Each spout is given as its group, followed by its topics. */
function build(...spouts: string[]) {
  const builder = new TopologyBuilder();
  for (const [index, spout] of spouts.entries()) {
    const [groupId = "", ...topics] = spout.split(" ");
    builder.setSpout(`spout-${index}`, new KafkaSpout({ bootstrapServers: "localhost:9092", topics, groupId }));
  }
  return topologyToThrift(builder.createTopology().description, "a.ts");
}

/** The cluster has a topology "first", which reads topics a and b with group g. */
function submit(name: string, spouts: readonly string[], status = "ACTIVE"): Promise<void> {
  const sizes = { uptime_secs: 1, num_tasks: 1, num_executors: 1, num_workers: 1 };
  const calls = {
    getTopologySummaries: async () => [{ id: "first-1-1", name: "first", status, ...sizes }],
    getUserTopology: async () => build("g a b"),
  };
  return requireOwnGroups(calls, name, build(...spouts));
}

it("a spout is refused if another one reads its topic with its group", async () => {
  const refusal = { code: "SL-KAFKA-SHARED-GROUP" };
  await assert.rejects(submit("second", ["g b"]), refusal);
  await assert.rejects(submit("second", ["g b"], "INACTIVE"), refusal);
  await assert.rejects(submit("second", ["h c", "h c d"]), refusal);
});

it("a group may be shared for other topics, and with a topology that is replaced or killed", async () => {
  await assert.doesNotReject(submit("second", ["g c", "h a"]));
  await assert.doesNotReject(submit("first", ["g a"]));
  await assert.doesNotReject(submit("second", ["g a"], "KILLED"));
});
