import assert from "node:assert/strict";
import { it } from "node:test";
import { mergeByName, toResultValue } from "../../../../src/storm/results/values.ts";

it("keeps a NaN or an infinity through JSON, and in a total with other tasks' values", () => {
  const tasks = [
    { a: Number.NaN, b: 1, c: 1 },
    { a: 2, b: -Infinity, c: 2 },
  ].map(toResultValue);
  const { totals } = mergeByName([{ totals: JSON.parse(JSON.stringify(tasks)) }]);
  assert.deepEqual({ ...(totals as object) }, { a: "NaN", b: "-Infinity", c: 3 });
});

it("turns a set into a list, and a date into its time in UTC", () => {
  assert.deepEqual(toResultValue([new Set(["x", "y"]), new Date(0)]), [["x", "y"], "1970-01-01T00:00:00.000Z"]);
});
