import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Tally } from "../../../bench/keyed-state/options.ts";
import { addToTally, findWrongTally } from "../../../bench/keyed-state/tally.ts";
import { createNumberedSentences } from "../../../bench/word-count/sentences.ts";

/** Each task has pairs of a key and its value. The expected result is four keys with the value 7. */
function check(...tasks: ReadonlyArray<Readonly<Record<number, number>>>): string | undefined {
  const tallies = tasks.map((values) => {
    const tally: Tally = { right: 0, numbers: 0 };
    for (const [key, value] of Object.entries(values)) addToTally(tally, Number(key), value, 7);
    return tally;
  });
  return findWrongTally(tallies, 4);
}

describe("the result check of the keyed state benchmark", () => {
  it("accepts the right values from several tasks", () => {
    assert.equal(check({ 0: 7, 3: 7 }, { 1: 7, 2: 7 }), undefined);
  });

  it("finds a wrong value, a missing key, and a duplicate key combined with a missing one", () => {
    assert.equal(check({ 0: 7, 3: 8 }, { 1: 7, 2: 7 }), "key 3 has 8 instead of 7");
    assert.equal(check({ 3: 7 }, { 1: 7, 2: 7 }), "3 keys instead of 4");
    assert.equal(check({ 0: 7, 3: 7 }, { 1: 7, 3: 7 }), "one key is missing, and two tasks have another");
  });
});

describe("the numbered sentences of the benchmarks", () => {
  it("have their words in sequence, and wrap around after the last word", () => {
    const getSentence = createNumberedSentences(35);
    assert.equal(getSentence(0), "word0 word1 word2 word3 word4 word5");
    assert.equal(getSentence(5), "word32 word33 word34 word0 word1 word2");
  });
});
