/** Checks that the simulation is effective, by requiring it to find planted bugs. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { plantedBugs } from "./planted-bugs.ts";
import { runSeed } from "./run-seed.ts";

const seedsMax = 60;

describe("the ensemble simulation", () => {
  for (const { name, options } of plantedBugs) {
    it(`detects a planted bug that ${name}`, async () => {
      for (let seed = 1; seed <= seedsMax; seed++) {
        const { violations } = await runSeed(seed, options);
        if (violations.length > 0) return;
      }
      assert.fail(`${seedsMax} seeds did not notice a server that ${name}`);
    });
  }
});
