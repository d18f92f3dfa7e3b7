/** Tests how late tuples are reported where no count can be stored. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { ReportingLossStore } from "../../../../src/storm/multilang/child/reporting-loss-store.ts";
import { VirtualCluster } from "../../../kit/virtual-cluster.ts";

it("a subprocess component reports its final count of late tuples, even if no further tuple arrives", async () => {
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
