/**
 * Tests states that are stored in a changelog, while workers and the database are killed. The test lowers Trident's
 * chunk limits, so that even small batches are sent in chunks.
 */
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { Changelog } from "../../../../src/storm/stateful/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { lowerChunkLimits, runSeed } from "../../trident/run-seed.ts";
import { planKills, runCounted } from "./run-counted.ts";

const smoke = 10;
/**
 * The maximum number of seeds for finding the planted bug. About 4% of seeds find it, and which ones do changes
 * whenever a database call is added.
 */
const bugSeedsMax = 150;

describe("Trident's exactly-once counting with chunks", () => {
  let restoreLimits = () => {};
  before(() => {
    restoreLimits = lowerChunkLimits();
  });
  after(() => restoreLimits());

  for (const [name, options] of [
    ["holds for an opaque spout, with the state in a changelog", { isOpaque: true, isChangelog: true }],
    ["holds for a transactional spout, with the state in a changelog", { isOpaque: false, isChangelog: true }],
    ["holds for a transactional spout, with the state in rows", { isOpaque: false }],
  ] as const)
    it(name, async (context) => {
      let deaths = 0;
      for (const seed of generateSeeds({ smoke })) {
        const sight = await runSeed(seed, options);
        assert.deepEqual(sight.violations, [], `seed ${seed}`);
        deaths += sight.deaths;
      }
      context.diagnostic(`${deaths} deaths`);
      assert.ok(deaths > 0);
    });

  it("breaks with a planted bug: a loaded changelog treats its last batch as final", async (context) => {
    const { load } = Changelog.prototype;
    context.after(() => Object.assign(Changelog.prototype, { load }));
    Changelog.prototype.load = async function (this: Changelog<unknown>, open) {
      await load.call(this, open);
      this.settle();
    };
    for (let seed = 1; seed <= bugSeedsMax; seed++)
      if ((await runSeed(seed, { isOpaque: true, isChangelog: true })).violations.length > 0) return;
    assert.fail(`no seed up to ${bugSeedsMax} finds it`);
  });
});

describe("stateful bolts with a changelog", () => {
  it("have every acked item, and none more often than it was emitted", async (context) => {
    let deaths = 0;
    for (const seed of generateSeeds({ smoke })) {
      const result = await runCounted(seed, planKills(seed), true);
      assert.deepEqual(result.violations, [], `seed ${seed}`);
      deaths += result.deaths;
    }
    context.diagnostic(`${deaths} deaths`);
    assert.ok(deaths > 0);
  });
});
