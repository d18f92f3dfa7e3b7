/** Tests how a windowed bolt on a cluster counts its late tuples. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { LateTuples } from "../../../../src/storm/stateful/windowing/late-tuples.ts";
import type { Tuple } from "../../../../src/storm/topology/index.ts";
import { createClusterTask } from "../../../kit/summing-loss-store.ts";

it("a windowed bolt acks a late tuple after counting it, and continues from the previous worker's count", async () => {
  const { losses, context } = createClusterTask();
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
