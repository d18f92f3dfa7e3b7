/** Tests which results `npm run bench -- --check` accepts. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { judge } from "../../../bench/regression/judge.ts";

describe("the performance regression check", () => {
  it("fails when three pairs of runs are below 0.9 of the baseline, and prints each ratio", () => {
    assert.deepEqual(judge("codec", [0.89, 1.02, 0.85, 0.88]), {
      passed: false,
      line: "✗ codec: 0.89 1.02 0.85 0.88 of the baseline's speed, limit 0.9",
    });
  });

  it("passes when three of five pairs of runs reach 0.9 of the baseline", () => {
    assert.equal(judge("codec", [0.9, 0.5, 0.5, 1, 1.1])?.passed, true);
  });

  it("asks for another pair of runs until three pairs agree", () => {
    assert.equal(judge("codec", [1, 1, 0.8, 0.8]), undefined);
  });

  it("fails when the ratios are NaN, infinite or zero", () => {
    assert.equal(judge("codec", [Number.NaN, Number.POSITIVE_INFINITY, 0])?.passed, false);
  });
});
