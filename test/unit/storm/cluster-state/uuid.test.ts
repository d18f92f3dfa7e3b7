import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { createUuid } from "../../../../src/storm/cluster-state/index.ts";

describe("a new uuid", () => {
  it("is unique and has the format of Java's random UUIDs (version 4)", () => {
    const random = new SeededRandom(1);
    const made = Array.from({ length: 100 }, () => createUuid(random));
    for (const each of made)
      assert.match(each, /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
    assert.equal(new Set(made).size, made.length);
  });
});
