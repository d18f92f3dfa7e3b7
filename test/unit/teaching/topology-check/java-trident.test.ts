import assert from "node:assert/strict";
import { it } from "node:test";
import { type TridentBatches, TridentInput } from "../../../../src/teaching/topology-check/java/trident-batches.ts";
import { addStates } from "../../../../src/teaching/topology-check/java/trident-states.ts";
import type { RunRecord } from "../../../../src/teaching/topology-check/runner.ts";

/** Emits `size` tuples in each allowed batch up to `filled`. Returns the last batch, and whether the input was cut. */
function emitAll(batches: TridentBatches, size: number, filled = 1000) {
  for (let txid = 1; txid <= Math.min(filled, batches.lastTxid); txid++)
    for (let tuple = 0; tuple < size; tuple++)
      batches.add({
        task: 1,
        kind: "emit",
        stream: "s1",
        values: [],
        messageId: null,
        anchors: [],
        batch: { txid, attempt: 0 },
      });
  return [batches.lastTxid, batches.isLimited];
}

it("Trident's input ends after four empty batches, and four more batches are allowed after a restart", () => {
  const batches = new TridentInput().begin({ seed: 0, tuplesMax: 10 }, false);
  assert.deepEqual(emitAll(batches, 2, 3), [7, false]);
  assert.deepEqual([batches.askAgain(), batches.restart()], [null, "allow 11"]);
});

it("an endless input is cut off at the same batch as in the reference run", () => {
  const input = new TridentInput();
  assert.deepEqual(emitAll(input.begin({ seed: 0, tuplesMax: 10 }, false), 2), [9, true]);
  const later = input.begin({ seed: 4, tuplesMax: 10 }, false);
  assert.deepEqual(emitAll(later, 5), [9, true]);
  assert.equal(later.restart(), null);
});

const record: RunRecord = {
  tasks: [1, 2].map((id) => ({ id, component: "b-0", index: id - 1, worker: 0 })),
  events: [{ task: 1, kind: "write", text: "state1", isCommitted: true }],
  ending: "complete",
  limitedSpouts: [],
  stored: {},
};

it("a state's fields count as results, except for its transaction ids, unless they may be a cache", () => {
  const messages = [1, 2].map(
    (task) =>
      ({
        type: "state",
        task,
        id: "state1",
        isAsked: false,
        values: { sums: { [task]: 5 }, txids: { [task]: 1 } },
      }) as const,
  );
  assert.deepEqual(addStates(record, messages, false).stored, { "state of b-0": { sums: { 1: 5, 2: 5 } } });
  assert.deepEqual(addStates(record, messages, true).stored, {});
  assert.deepEqual(addStates(record, messages, true, "sums").stored, { "state of b-0": { sums: { 1: 5, 2: 5 } } });
});

it("a run whose state could not be read is unfinished", () =>
  assert.equal(addStates(record, [], false).ending, "unfinished"));
