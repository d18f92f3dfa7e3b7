/**
 * Runs a tracked word count on workers that are killed.
 * No sentence may be lost, and none may be acked before it was processed.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { generateSeeds } from "../../../kit/index.ts";
import { plantedBugs } from "./planted-bugs.ts";
import { runSeed } from "./run-seed.ts";

/** `npm run soak -- word-count-kills` takes a thousand. */
const smoke = { smoke: 200 };

describe("a word count whose workers are killed", () => {
  it("acks every fully processed sentence, fails and replays the rest, and loses none", async () => {
    let runs = 0;
    let deaths = 0;
    let replays = 0;
    for (const seed of generateSeeds(smoke)) {
      runs++;
      const result = await runSeed(seed);
      assert.deepEqual(result.violations, [], `npm test -- --kinds sim --seed ${seed} sim/storm/executor`);
      deaths += result.deaths;
      replays += result.replays;
    }
    // Check that the faults had an effect, but only over many seeds, because in a single seed they may have none.
    if (runs >= smoke.smoke)
      assert.ok(deaths > runs / 2 && replays > runs, `the faults were felt: ${deaths} deaths, ${replays} replays`);
  });

  it("without faults acks everything the first time", async () => {
    for (const seed of [1, 2, 3]) {
      const { violations, deaths, replays } = await runSeed(seed, { faults: false });
      assert.deepEqual([violations, deaths, replays], [[], 0, 0], `seed ${seed}`);
    }
  });

  it("gives identical results for the same seed", async () => {
    for (const seed of [4, 5]) assert.deepEqual(await runSeed(seed), await runSeed(seed));
  });

  for (const { name, faults, plant } of plantedBugs) {
    it(`fails the simulation's checks when it has ${name}`, async (t) => {
      const remove = plant();
      t.after(remove);
      const found: number[] = [];
      for (let seed = 1; seed <= 20 && found.length === 0; seed++) {
        const { violations, replays } = await runSeed(seed, { faults });
        if (violations.length > 0 || (!faults && replays > 0)) found.push(seed);
      }
      assert.notDeepEqual(found, []);
    });
  }
});
