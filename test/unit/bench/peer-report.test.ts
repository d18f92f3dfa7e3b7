import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { computeQuantileMs, toBucket } from "../../../bench/peer/buckets.ts";
import { type Entry, formatCosts, formatTable } from "../../../bench/peer/report.ts";

const theirs = [100, 50, 125];
const entries: Entry[] = [300, 200, 400].flatMap((rate, round) => [
  { round, name: "words", column: "storm-lab", figures: { "1000/s": rate }, processes: createWorker(50, 1) },
  {
    round,
    name: "words",
    column: "Apache Storm",
    figures: { "1000/s": theirs[round]!, "p99 ms": 8 },
    processes: [...createWorker(200, 1.5), ...createWorker(100, 0.25)],
  },
]);

function createWorker(pssMb: number, cores: number): Entry["processes"] {
  return [{ role: "worker", pssMb, cores }];
}

describe("the comparison with Apache Storm", () => {
  it("shows medians, ranges and the ratio of medians, and marks whether the goal is met", () => {
    const lines = [
      { name: "words", figure: "1000/s", goal: { sign: "≥", ratio: 3 } },
      { name: "words", figure: "1000/s", goal: { sign: "≥", ratio: 3.1 } },
      { name: "words", figure: "p99 ms" },
    ] as const;
    const [, reached = "", missed = "", oneSided = ""] = formatTable(lines, entries).split("\n");
    assert.match(reached, /^words +1000\/s +300 \(200–400\) +100 \(50–125\) +– +3 +– {2}≥ 3 ✓$/);
    assert.match(missed, /≥ 3.1 ✗$/);
    assert.match(oneSided, /p99 ms +– +8 \(8–8\) +– +– +–$/);
  });

  it("sums the costs of the processes of one role", () => {
    assert.match(formatCosts(["words"], entries), /\nwords +worker +50 +1\.00 +300 +1\.75$/);
  });
});

describe("latency buckets", () => {
  it("give a quantile within 3 % for the samples between two readings", () => {
    const before = { [toBucket(0.01)]: 1000 };
    for (const ms of [0.0015, 0.2, 7.3, 900]) {
      const after = { ...before, [toBucket(ms)]: 90, [toBucket(5000)]: 10 };
      const found = computeQuantileMs([{ before, after }], 0.9);
      assert.ok(Math.abs(found / ms - 1) < 0.03, `${found} for ${ms}`);
    }
  });

  it("give NaN as the quantile of no samples", () => {
    assert.ok(Number.isNaN(computeQuantileMs([], 0.5)));
  });
});
