/** Tests how a Trident task acks and fails a batch's tuples, so that a task that dies mid-batch is detected. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Conf, OutputCollector, TopologyContext, Tuple, Values } from "../../../src/storm/topology/index.ts";
import { BatchBolt } from "../../../src/trident/batch-bolt.ts";
import { ProjectStep } from "../../../src/trident/steps/join-step.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";

/**
 * Makes a task that gets batches from a component with two tasks.
 * That component reports its commits, like an opaque spout.
 */
async function createTask() {
  const { runtime } = new VirtualCluster();
  const group = {
    ...{ name: "bg0", coordinator: "coordinator", isSource: false, isCommitting: true, targets: [], steps: [0] },
    sources: [],
    reporters: [{ id: "spout", isAlone: false, isLate: true }],
    inputs: [{ streamId: "data", step: 0, input: 0 }],
  };
  const step = { make: () => new ProjectStep([]), fields: [], isPassThrough: false, children: [], outputs: [] };
  const bolt = new BatchBolt({ id: "b-0", steps: [step], groups: [group] });
  const answers: string[] = [];
  const record = (what: string) => (tuple: Tuple) => void answers.push(`${what} ${tuple.getSourceStreamId()}`);
  const collector = { ack: record("acked"), fail: record("failed") } as unknown as OutputCollector;
  const context = { runtime, getComponentTasks: () => [1, 2] } as unknown as TopologyContext;
  await bolt.prepare({ "topology.message.timeout.secs": 30 } satisfies Conf, context, collector);
  const receive = async (stream: string, ...values: Values) => {
    const tuple = {
      getSourceStreamId: () => stream,
      getSourceComponent: () => "spout",
      getNumber: (index: number) => values[index],
      getValue: (index: number) => values[index] ?? [],
      getValues: () => values,
    } as unknown as Tuple;
    await bolt.execute(tuple);
  };
  return { hear: receive, answers };
}

describe("a task that waits for a whole batch", () => {
  it("leaves one tuple unacked until the batch is finished", async () => {
    const { hear, answers } = await createTask();
    await hear("$commit-bg0", 1, 0);
    await hear("$coord-bg0", 1, 0, 0);
    assert.deepEqual(answers, ["acked $coord-bg0"]);
    await hear("$coord-bg0", 1, 0, 0);
    assert.deepEqual(answers, ["acked $coord-bg0", "acked $commit-bg0", "acked $coord-bg0"]);
  });

  it("fails a batch whose tuples were lost, and ignores earlier attempts", async () => {
    const { hear, answers } = await createTask();
    await hear("$commit-bg0", 1, 1);
    await hear("$coord-bg0", 1, 1, 3);
    await hear("$coord-bg0", 1, 0, 5);
    assert.deepEqual(answers.splice(0), ["acked $coord-bg0", "acked $coord-bg0"]);
    await hear("$coord-bg0", 1, 1, 0);
    assert.deepEqual(answers, ["failed $commit-bg0", "failed $coord-bg0"]);
  });
});
