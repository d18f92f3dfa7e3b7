/** Tests how `check` tells lost tuples from duplicates, by comparing the reference run with three further runs. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { ResultValue } from "../../../../src/storm/results/values.ts";
import { compareEntries, flatten } from "../../../../src/teaching/topology-check/analysis/entries.ts";
import {
  isDuplicate,
  lacksReplayedMessages,
  provesLoss,
} from "../../../../src/teaching/topology-check/analysis/loss-or-duplicate.ts";

const toEntries = (value: ResultValue) => flatten(value, []);
const compare = (reference: ResultValue, faultRun: ResultValue) =>
  compareEntries(toEntries(reference), toEntries(faultRun));

describe("a difference after a fault", () => {
  const areDuplicates = (reference: ResultValue, faultRun: ResultValue, secondRun: ResultValue) =>
    compare(reference, faultRun).map((difference) => isDuplicate(difference, toEntries(secondRun)));

  it("is a duplicate if a run with only the replays changes the number in the same direction", () => {
    assert.deepEqual(areDuplicates({ sold: 9, stock: 91 }, { sold: 12, stock: 88 }, { sold: 14, stock: 86 }), [
      true,
      true,
    ]);
    assert.deepEqual(areDuplicates({ sold: 9, stock: 91 }, { sold: 5, stock: 95 }, { sold: 14, stock: 86 }), [
      false,
      false,
    ]);
  });

  it("is not a duplicate if an entry is missing that the run with only the replays has", () => {
    assert.deepEqual(areDuplicates({ tea: 1 }, {}, { tea: 2 }), [false]);
    assert.deepEqual(areDuplicates(["a", "b"], ["a", "a"], ["a", "a", "b"]), [true, false]);
  });

  it("proves a loss if nothing has taken the missing entry's place, or a growing number is smaller", () => {
    const proves = (reference: ResultValue, faultRun: ResultValue, trend: -1 | 0 | 1) => {
      const all = compare(reference, faultRun);
      return provesLoss(
        all.filter(({ expected }) => expected !== undefined),
        all,
        trend,
      );
    };
    assert.equal(proves({ tea: 3, oil: 2 }, { tea: 3 }, 0), true);
    assert.equal(proves({ tea: 3, oil: 2 }, { tea: 3, rice: 3 }, 0), false);
    assert.deepEqual(
      ([1, 0, -1] as const).map((trend) => proves({ tea: 3 }, { tea: 2 }, trend)),
      [true, false, false],
    );
  });

  it("is a loss if it also appears in the run without the replayed message, or part of that message's sum is missing", () => {
    const lacks = (faultRun: number, secondRun: number, thirdRun: number, messages: number, hasPartlyArrived = false) =>
      lacksReplayedMessages(compare(9, faultRun), {
        faultRun: toEntries(faultRun),
        secondRun: toEntries(secondRun),
        thirdRun: toEntries(thirdRun),
        messages,
        hasPartlyArrived,
      });
    assert.equal(lacks(4, 9, 4, 2), true);
    assert.equal(lacks(4, 9, 4, 2, true), false);
    assert.equal(lacks(5, 14, 4, 1), true);
    assert.equal(lacks(5, 14, 4, 2), false);
    assert.equal(lacks(8, 10, 7, 1), false);
  });

  it("has its location as structured data, whatever characters a key contains", () => {
    assert.deepEqual(
      compare({ "a.b": { "c ∋ d": 1 } }, { a: { b: { "c ∋ d": 1 } } }).map(({ path }) => path),
      [
        ["a.b", "c ∋ d"],
        ["a", "b", "c ∋ d"],
      ],
    );
  });
});
