/** Checks each TypeScript topology of the corpus. `npm run soak -- check-corpus` tries 1,000 seeds on each. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { checkTopology } from "../../src/index.ts";
import { assertExpectation } from "../corpus/expectation.ts";
import { isSoak, repositoryRoot } from "../kit/index.ts";

const folder = join(repositoryRoot, "test", "corpus", "typescript");
const seeds = Number(process.env.STORM_LAB_SEEDS ?? 4);
/** A faulty topology must be detected within the default number of seeds. */
const wrongSeedsMax = 200;
/** A correct one already gets the faults that need no seed, so only a soak gives it more than one. */
const correctSeeds = isSoak || process.env.STORM_LAB_SEEDS !== undefined ? seeds : 1;

describe("check reports the real mistakes, and no others", () => {
  for (const file of readdirSync(folder).filter((name) => name !== "parts.ts")) {
    it(file, async () => {
      const source = readFileSync(join(folder, file), "utf8");
      const isWrong = source.includes("// check: fails");
      assertExpectation(
        source,
        await checkTopology(join(folder, file), { seeds: isWrong ? Math.min(seeds, wrongSeedsMax) : correctSeeds }),
      );
    });
  }
});

it("check counts the tuples of a Trident spout, which `grade` compares with the solution's", async () => {
  assert.deepEqual((await checkTopology(join(folder, "trident-sqlite.ts"), { seeds: 0 })).control, { messages: 200 });
});
