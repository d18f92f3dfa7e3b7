/** Tests which faults a simulated cluster gets. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { faultKinds } from "../../../../src/teaching/simulation/events.ts";
import { type FaultPlanOptions, planFaults } from "../../../../src/teaching/simulation/faults.ts";
import { assertEvery } from "../../../kit/index.ts";

const options: FaultPlanOptions = { kinds: faultKinds, nodes: 3, durationMs: 60_000, sessionMs: 4000 };
const plan = (seed: number, differing: Partial<FaultPlanOptions> = {}) =>
  planFaults(new SeededRandom(seed), { ...options, ...differing });

describe("a fault plan", () => {
  it("is determined by its seed, sorted by time, and within its duration", () => {
    assert.deepEqual(plan(1), plan(1));
    assert.notDeepEqual(plan(1), plan(2));
    for (let seed = 1; seed <= 50; seed++) {
      const starts = plan(seed, { nodes: 200 }).map(({ startMs }) => startMs);
      assert.deepEqual(
        starts,
        starts.toSorted((a, b) => a - b),
      );
      assertEvery(starts, (startMs) => startMs > 0 && startMs < options.durationMs);
    }
  });

  it("has only the requested kinds of faults, and every kind over several seeds", () => {
    assert.deepEqual(plan(1, { kinds: [] }), []);
    const some = plan(1, { kinds: ["pause", "partition"] });
    assert.deepEqual([...new Set(some.map(({ fault }) => fault))].sort(), ["partition", "pause"]);
    const all = Array.from({ length: 10 }, (_, seed) => plan(seed)).flat();
    assert.deepEqual([...new Set(all.map(({ fault }) => fault))].sort(), [...faultKinds].sort());
  });

  it("has more node faults in a larger cluster, but about as many nimbus and ZooKeeper faults", () => {
    const count = (nodes: number, victims: readonly string[]) =>
      Array.from({ length: 20 }, (_, seed) => plan(seed, { nodes }))
        .flat()
        .filter(({ victim }) => victims.includes(victim)).length;
    const nodes = ["node", "supervisor", "worker"];
    assert.ok(count(400, nodes) > 5 * count(3, nodes));
    const head = ["nimbus", "zookeeper"];
    assert.ok(count(400, head) < 1.5 * count(3, head));
  });

  it("makes each session-expiry fault last longer than the session timeout", () => {
    const all = Array.from({ length: 10 }, (_, seed) => plan(seed, { sessionMs: 10_000 })).flat();
    for (const { fault, forMs } of all) if (fault === "session-expiry") assert.ok(forMs > 10_000);
  });
});
