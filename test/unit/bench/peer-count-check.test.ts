import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findWrongCount } from "../../../bench/peer/count-check.ts";

const sentences = [["a", "b"], ["a"], ["c"]];
/** The indexes wrap around, so the first range covers the sentences 0, 1, 2, 0, and the second covers 2, 0. */
const ranges = [
  { first: 0, count: 4 },
  { first: 5, count: 2 },
];
const check = (...reports: string[]) => findWrongCount(sentences, ranges, reports);

describe("the check of a benchmark's counts", () => {
  it("accepts the right counts from several tasks", () => {
    assert.equal(check("a 4\nc 2\n", "b 3\n"), undefined);
  });

  it("names a word that is overcounted, missing, counted by two tasks, or was never emitted", () => {
    assert.equal(check("a 5\nc 2\n", "b 3\n"), '"a" 5 times instead of 4');
    assert.equal(check("a 4\nc 2\n", ""), '"b" 0 times instead of 3');
    assert.match(check("a 4\nc 2\n", "b 3\nc 2\n") ?? "", /^"c"/);
    assert.equal(check("a 4\nc 2\n", "b 3\nd 1\n"), '"d" 1 times instead of 0');
  });
});
