/**
 * Tests whole clusters of three to a thousand nodes with crashes, pauses, partitions,
 * expired sessions and wrong clocks.
 *
 *   npm test -- simulation/cluster-seeds                              the first seeds
 *   npm test -- simulation/cluster-seeds --seed 27                    one seed again, with every daemon's log
 *   npm run soak -- cluster-seeds                                     a thousand
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { generateSeeds } from "../../../kit/index.ts";
import { getNodeCount, runSeed } from "./run-seed.ts";

/** Each seed takes about half a second. The first cluster with a thousand nodes belongs to seed 50. */
const smokeSeeds = 30;
const replayed = process.env.STORM_LAB_SEED !== undefined;

describe("a cluster under faults", () => {
  it("holds every invariant, and converges in time after the faults end", async (context) => {
    const print = (line: string) => process.stderr.write(`${line}\n`);
    const faults = new Map<string, number>();
    let runs = 0;
    let largest = 0;
    let worstMs = 0;
    let killed = 0;
    let writes = 0;
    let leaders = 0;
    for (const seed of generateSeeds({ smoke: smokeSeeds })) {
      const report = await runSeed(seed, replayed ? print : undefined);
      const broken = report.checks.filter(({ holds }) => !holds).map(({ check }) => check);
      const again = `seed ${seed}; again: npm test -- simulation/cluster-seeds --seed ${seed}`;
      assert.deepEqual([...broken, ...report.violations], [], again);
      assert.ok(report.passed, again);
      runs++;
      largest = Math.max(largest, getNodeCount(seed));
      for (const [kind, count] of Object.entries(report.faults)) faults.set(kind, (faults.get(kind) ?? 0) + count);
      for (const check of report.checks) {
        if (check.check === "converged") worstMs = Math.max(worstMs, check.tookMs ?? 0);
        if (check.check === "killed-stays-killed") killed += check.topologies;
        if (check.check === "one-writer") {
          writes = writes + check.writes;
          leaders = leaders + check.leaders;
        }
      }
    }
    const kinds = [...faults].sort().map(([kind, count]) => `${count} ${kind}`);
    context.diagnostic(`${runs} seeds, clusters of 3 to ${largest} nodes; faults: ${kinds.join(", ")}`);
    context.diagnostic(`${killed} topologies killed, ${writes} writes under ${leaders} leaderships`);
    context.diagnostic(`right again at most ${(worstMs / 1000).toFixed(1)} s after the last fault ended`);
    // Check that the faults had an effect, but only over many seeds, because in a single seed they may have none.
    if (runs < smokeSeeds) return;
    assert.equal(faults.size, 5, "every kind of fault befell somebody");
    assert.ok(killed >= runs && leaders > 1.2 * runs, `${killed} kills and ${leaders} leaderships prove little`);
  });

  it("produces an identical trace and output for the same seed", async () => {
    const recordRun = async (seed: number) => {
      const lines: string[] = [];
      const { trace } = await runSeed(seed, (line) => lines.push(line));
      return { trace, lines };
    };
    const first = await recordRun(4);
    assert.ok(first.lines.length > 100);
    assert.deepEqual(await recordRun(4), first);
    assert.notEqual((await recordRun(12)).trace, first.trace);
  });
});
