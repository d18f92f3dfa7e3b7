/** Checks the format of the coordinator's znode, which savepoints and upgraded clusters depend on. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { noPlan } from "../../../src/trident/batch-plan.ts";
import { TransactionLog } from "../../../src/trident/transaction-log.ts";

describe("the coordinator's transaction log", () => {
  it("loads a record, and keeps only the last committed transaction", () => {
    const log = new TransactionLog();
    const plans = { 4: noPlan, 5: { ...noPlan, processingMs: 3 } };
    log.load({ currtx: 5, attempts: { 5: 1 }, metadata: { 4: { s: 40 }, 5: { s: 50 } }, plans, empty: {}, by: "a" });
    assert.equal(log.getPlan(5), plans[5]);
    const plan = { ...noPlan, processingMs: 7 };
    log.plan(5, { metadata: { s: 45 }, plan });
    log.addAttempt(5);
    assert.deepEqual(log.toStored("b").attempts, { 5: 2 });
    log.commit(5);
    assert.equal(log.hasPending, false);
    log.plan(6, { metadata: { s: 45 }, plan, empty: "last" });
    log.addAttempt(6);
    assert.deepEqual(log.toStored("b"), {
      currtx: 6,
      attempts: { 6: 0 },
      metadata: { 5: { s: 45 }, 6: { s: 45 } },
      plans: { 5: plan, 6: plan },
      empty: { 6: "last" },
      by: "b",
    });
  });
});
