import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { PendingTuples } from "../../../../src/storm/multilang/pending-tuples.ts";
import type { Tuple } from "../../../../src/storm/topology/index.ts";

/** Adds tuples up to the limit, and returns the number pending. */
function fill(unfinished: PendingTuples, from: number): number {
  let given = from;
  for (; unfinished.whenNotFull === null && given < 100_000; given++) unfinished.add(String(given), {} as Tuple);
  return given;
}

describe("the limit on a shell process's unfinished tuples", () => {
  it("is 400, and admits more once half of them are finished", () => {
    let callCount = 0;
    const unfinished = new PendingTuples(() => callCount++);
    const given = fill(unfinished, 0);
    assert.deepEqual([given, callCount], [400, 1]);
    for (let id = 0; id < 199; id++) unfinished.delete(String(id));
    assert.equal(fill(unfinished, given), given);
    unfinished.delete("199");
    assert.equal(fill(unfinished, given), given + 200);
  });

  it("doubles whenever the process has read all and finished none, and resets when it finishes them", () => {
    const unfinished = new PendingTuples(() => {});
    let given = 0;
    for (const most of [400, 800, 1600, 3200]) {
      given = fill(unfinished, given);
      assert.equal(given, most);
      unfinished.hasRead();
    }
    for (let id = 0; id < given; id++) unfinished.delete(String(id));
    assert.equal(fill(unfinished, given), given + 400);
  });
});
