/** Checks that Trident's coordinator survives a ZooKeeper outage, because a crash would lose in-memory state. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { StormLabError, verbatim } from "../../../src/platform/base/index.ts";
import { type TransactionalState, toSystemContext } from "../../../src/storm/topology/index.ts";
import type { ITridentSpout } from "../../../src/trident/index.ts";
import { collectOutput, createIndexSpout } from "./harness.ts";

const text = verbatim("no server answers");
const unreachable = new StormLabError({
  code: "SL-ZK-UNREACHABLE",
  what: text,
  why: text,
  hint: text,
  retriable: true,
});

/** Runs three batches. The source calls `onBatch` when it prepares one. */
function runBatches(onBatch: (state: TransactionalState, txid: number) => unknown) {
  const plain = createIndexSpout(3);
  const spout: ITridentSpout<null> = {
    ...plain,
    getCoordinator: async (streamId, conf, context) => {
      const coordinator = await plain.getCoordinator(streamId, conf, context);
      const initialize = coordinator.initializeTransaction.bind(coordinator);
      coordinator.initializeTransaction = async (txid, previous, limit) => {
        await onBatch(toSystemContext(context).transactional, txid);
        return initialize(txid, previous, limit);
      };
      return coordinator;
    },
  };
  return collectOutput((topology) => topology.newStream("numbers", spout));
}

describe("Trident without ZooKeeper", () => {
  it("records its progress later", async (context) => {
    const output = await runBatches((state, txid) => {
      if (txid === 2) context.mock.method(state, "replace", () => Promise.reject(unreachable), { times: 5 });
    });
    assert.equal(output.length, 3);
  });

  it("retries a source whose write has failed", async () => {
    const asked: number[] = [];
    await runBatches((_, txid) => (asked.push(txid) === 2 ? Promise.reject(unreachable) : null));
    assert.deepEqual(asked, [1, 2, 2, 3]);
  });

  it("does not retry the source when another coordinator has taken over", async () => {
    let calls = 0;
    const run = runBatches(async (state) => {
      calls++;
      await state.set("numbers/coordinator", "{}");
      throw unreachable;
    });
    await assert.rejects(run, /another Trident coordinator/);
    assert.equal(calls, 1);
  });
});
