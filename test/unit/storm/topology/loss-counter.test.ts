/** Tests that lost tuples are counted correctly despite replays, worker restarts and unacknowledged writes. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { countBatchLoss, LossCounter } from "../../../../src/storm/topology/index.ts";
import { createClusterTask } from "../../../kit/summing-loss-store.ts";

it("the last attempt of a batch determines its loss count, whichever worker runs it", async () => {
  const { losses, context } = createClusterTask();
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

it("batches without a loss query the store only once, and again after an unacknowledged write", async (t) => {
  const { losses, context } = createClusterTask();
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
