/** A replaced topology's workers exit only after the submit that has reset its state. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { MemoryTransactionalState } from "../../../../src/storm/topology/index.ts";
import {
  markStateReset,
  readLastingRecords,
  withLastingLosses,
} from "../../../../src/storm/topology/lasting-errors.ts";
import { MemoryLossStore } from "../../../../src/storm/topology/loss-store.ts";

it("the late tuples that an old worker counts after a reset are not inherited", async () => {
  const transactional = new MemoryTransactionalState();
  await markStateReset(transactional, "sums-2-1060");
  for (const topologyId of ["sums-1-1000", "sums-2-1060", "sums-3-1100"]) {
    const reporter = { runtime: null as never, transactional, topologyId, topologyName: "sums" };
    await withLastingLosses(reporter, new MemoryLossStore()).setLoss("0", { kind: "late-tuples", count: 5 });
  }
  const { errors } = await readLastingRecords(transactional, "sums");
  assert.deepEqual(
    Object.values(errors).map(({ topologyId }) => topologyId),
    ["sums-2-1060", "sums-3-1100"],
  );
});
