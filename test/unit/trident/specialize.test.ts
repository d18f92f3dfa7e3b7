/** Tests the copies of functions that fuse Trident's operations. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { findErrorOrigin } from "../../../src/storm/user-code/index.ts";
import { specialize } from "../../../src/trident/steps/specialize.ts";

function createReader(key: string): (record: Record<string, number>) => number | undefined {
  return (record) => record[key];
}

it("each owner has one copy of a function, which does the same", () => {
  const owner = {};
  const copy = specialize(createReader, owner);
  assert.equal(specialize(createReader, owner), copy);
  assert.equal(new Set([createReader, copy, specialize(createReader, {})]).size, 3);
  assert.equal(copy("count")({ count: 7 }), 7);
});

it("an error in a copy is not blamed on the user's code", () => {
  const read = specialize(createReader, {})("count");
  assert.throws(
    () => read(null as never),
    (error) => findErrorOrigin(error) === "storm-lab",
  );
});
