/** Kills workers and the database under states with a changelog. Even a few keys of a batch travel in chunks here. */
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { Changelog } from "../../../../src/storm/stateful/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { lowerChunkLimits, runSeed } from "../../extensions/trident/run-seed.ts";
import { planKills, runCounted } from "./run-counted.ts";

const smoke = 10;
/** About four seeds in a hundred find the planted bug. Which ones changes with each further call of the database. */
const bugSeedsMax = 150;

describe("Trident with chunks counts each tuple once", () => {
  let restoreLimits = () => {};
  before(() => {
    restoreLimits = lowerChunkLimits();
  });
  after(() => restoreLimits());

  for (const [name, options] of [
    ["of an opaque spout, in a changelog", { isOpaque: true, isChangelog: true }],
    ["of a transactional spout, in a changelog", { isOpaque: false, isChangelog: true }],
    ["of a transactional spout, in rows", { isOpaque: false }],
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

  it("but not if a loaded log treats its last batch as final", async (context) => {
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
