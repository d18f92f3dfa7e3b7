/** Tests the faults that `npm run mutate` plants. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { applyMutant, findMutants } from "../../../scripts/mutation/mutants.ts";

const plantAll = (source: string) => findMutants(source).map((mutant) => applyMutant(source, mutant));

it("each mutant changes one operator, boolean, condition or call", () => {
  assert.deepEqual(plantAll("if (a < b) await f(true);"), [
    "if (false) await f(true);",
    "if (a <= b) await f(true);",
    "if (a < b) ;",
    "if (a < b) await f(false);",
  ]);
});

it("types and assertions are not mutated", () => {
  assert.deepEqual(plantAll("let done: true;\nassert(a < b);"), []);
});
