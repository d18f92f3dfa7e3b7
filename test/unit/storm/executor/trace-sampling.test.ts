/** Tests how many roots a spout task traces. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import type { TopologyPlan } from "../../../../src/storm/executor/index.ts";
import { TupleTracer } from "../../../../src/storm/executor/tuple-tracer.ts";

/** Returns how many of `roots` spout tuples, emitted within one second, are selected for tracing. */
function countTraced(roots: number, tracedShare: number): number {
  const { clock } = new SimulatedWorld({ seed: 1 }).start({ host: "a" }).runtime;
  const random = new SeededRandom(1);
  const follower = new TupleTracer({ clock, random, tracedShare, plan: {} as TopologyPlan, onStep: () => {} });
  const halves = Array.from({ length: roots }, () => random.uint32() | 0);
  return halves.filter((hi) => follower.markRoot(hi, 1, 0) !== hi).length;
}

it("a spout task traces its share of roots, and at most 100 a second", () => {
  const some = countTraced(50_000, 0.001);
  assert.ok(some > 30 && some < 70, `${some}`);
  assert.deepEqual([countTraced(50_000, 0), countTraced(40, 1), countTraced(50_000, 1)], [0, 40, 100]);
});
