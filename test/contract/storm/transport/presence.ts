/** Tests that a worker waits for its peers before its spouts start. */
import assert from "node:assert/strict";
import { closeAll, open, openPair, type Play } from "./endpoints.ts";

export function definePresenceContract(play: Play): void {
  play("a peer appears without a tuple, whoever came first, and again when it has come back", async (harness) => {
    const one = await open(harness, 1);
    one.endpoint.connect(2, harness.getAddress(2));
    assert.deepEqual(one.seen.appearances, []);
    const two = await open(harness, 2);
    two.endpoint.connect(1, one.endpoint.address);
    const hasAppeared = (times: number) => () =>
      one.seen.appearances.length === times && two.seen.appearances.length === 1;
    await harness.until(hasAppeared(1), "each knows of the other");
    await harness.finish(two.endpoint.close(0), "two ends");
    const again = await open(harness, 2);
    again.endpoint.connect(1, one.endpoint.address);
    await harness.until(() => one.seen.appearances.length === 2 && again.seen.appearances.length === 1, "two is back");
    assert.deepEqual([one.seen.appearances, again.seen.appearances], [[2, 2], [1]]);
    await closeAll(harness, one, again);
  });

  play("a greeting is answered, and one to a stranger is nothing", async (harness) => {
    const [one, two] = await openPair(harness);
    await harness.until(() => one.seen.appearances.length === 1, "two has appeared");
    const before = one.endpoint.stats().framesReceived;
    one.endpoint.greet(2);
    one.endpoint.greet(7);
    if (harness.encodes) await harness.until(() => one.endpoint.stats().framesReceived > before, "the answer");
    assert.deepEqual(one.seen.appearances, [2]);
    await closeAll(harness, one, two);
  });
}
