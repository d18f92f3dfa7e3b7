/** Tests how the values of a tuple are read by their names. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { Fields } from "../../../src/storm/topology/index.ts";
import { TridentTuple } from "../../../src/trident/trident-tuple.ts";

it("`select` accepts a Fields object or a list of names, as `declare` does", () => {
  const tuple = new TridentTuple(["tea", 3], new Fields("word", "count"));
  assert.deepEqual(tuple.select(new Fields("count", "word")), [3, "tea"]);
  assert.deepEqual(tuple.select(["count", "word"]), [3, "tea"]);
});
