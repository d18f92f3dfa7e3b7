/** Tests the delays of kills and rebalances. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { createEventDelay } from "../../../../src/storm/nimbus/delayed-events.ts";

function setUp() {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const term = new AbortController();
  return { world, term, delay: createEventDelay(world.start({ host: "nimbus" }).runtime, term.signal) };
}

describe("a delayed event of a topology", () => {
  it("fires once, after its most recent delay, and does not affect other topologies", async () => {
    const { world, delay } = setUp();
    const happened: string[] = [];
    delay("a", "REMOVE", 1, () => happened.push("a, replaced"));
    delay("b", "REMOVE", 2, () => happened.push("b"));
    delay("a", "REMOVE", 3, () => happened.push("a"));
    await world.run({ forMs: 10_000 });
    assert.deepEqual(happened, ["b", "a"]);
  });

  it("does not fire once the nimbus has lost its leadership", async () => {
    const { world, term, delay } = setUp();
    const happened: string[] = [];
    delay("a", "REMOVE", 1, () => happened.push("a"));
    term.abort();
    await world.run({ forMs: 10_000 });
    assert.deepEqual(happened, []);
  });
});
