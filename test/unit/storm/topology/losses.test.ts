/** Tests the counts of lost data across replays, new workers, and writes whose answers are lost. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { DeletedRecords } from "../../../../src/extensions/connectors/kafka/deleted-records.ts";
import { ReportingLossStore } from "../../../../src/storm/multilang/child/reporting-loss-store.ts";
import { LateTuples } from "../../../../src/storm/stateful/windowing/late-tuples.ts";
import { countBatchLoss, LossCounter, type SystemContext, type Tuple } from "../../../../src/storm/topology/index.ts";
import { SummingLossStore } from "../../../kit/summing-loss-store.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

const ignore = (): void => {};

/** A task on a cluster. It must report no error, since an error heals. */
function createTask() {
  const losses = new SummingLossStore();
  const context = {
    losses,
    host: "node1",
    defersTaskIds: false,
    thisComponentId: "count",
    thisTaskIndex: 0,
    runtime: { log: { warn: ignore, error: ignore } },
    registerCounter: () => ({ increment: ignore }),
    reportError: assert.ifError,
  } as unknown as SystemContext;
  return { losses, context };
}

it("the last attempt at a batch decides its share, in whichever worker", async () => {
  const { losses, context } = createTask();
  for (const [txid, count, total] of [
    [1, 5, 5],
    [2, 7, 12],
    [2, 7, 12],
    [2, 0, 5],
    [3, 1, 6],
    [2, 7, 6],
  ] as const) {
    await new LossCounter(context, "late-tuples", "0").update((before) => countBatchLoss(before, txid, count));
    assert.equal(losses.total, total);
  }
});

it("batches without a loss ask the store only once, and again after a write without an answer", async (t) => {
  const { losses, context } = createTask();
  const counter = new LossCounter(context, "late-tuples", "0");
  const commit = (txid: number, count: number) => counter.update((before) => countBatchLoss(before, txid, count));
  const reads = t.mock.method(losses, "getLoss");
  for (const txid of [1, 2, 3]) await commit(txid, 0);
  assert.equal(reads.mock.callCount(), 1);
  losses.losesNextAnswer = true;
  await assert.rejects(commit(4, 9));
  await commit(4, 0);
  assert.equal(losses.total, 0);
});

it("each deleted offset of a Trident stream counts once, in any order, and again in a topic that is new", async () => {
  const { losses, context } = createTask();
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

it("an ordinary spout that restarts at an old commit does not count what it had read before the gap", async () => {
  const { losses, context } = createTask();
  for (const [from, to] of [
    [3, 50],
    [0, 50],
    [0, 52],
  ] as const)
    await new DeletedRecords(context, null).add({ topic: "t", partition: 0, from, to });
  assert.equal(losses.total, 49);
});

it("a windowed bolt acks a late tuple after it is counted, and goes on from the count of the worker before", async () => {
  const { losses, context } = createTask();
  const totalsAtAck: number[] = [];
  for (const losesAnswer of [false, true]) {
    const late = new LateTuples(context, () => totalsAtAck.push(losses.total));
    losses.losesNextAnswer = losesAnswer;
    late.add({} as Tuple);
    const storing = late.store();
    late.add({} as Tuple);
    await storing;
    await late.store();
  }
  assert.deepEqual(totalsAtAck, [1, 2, 3, 4]);
});

it("a component that is a process reports its last total, although no further tuple comes", async () => {
  const { runtime, world } = new VirtualCluster();
  const reported: unknown[] = [];
  const reportError = (error: unknown) => reported.push(/dropped (\d+)/.exec(String(error))?.[1]);
  const losses = new ReportingLossStore({ runtime, reportError });
  for (const count of [1, 2, 3]) {
    await losses.setLoss("0", { kind: "late-tuples", component: "count", count });
    await world.run({ forMs: 4000 });
  }
  assert.deepEqual(reported, ["1", "3"]);
});
