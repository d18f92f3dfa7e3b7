/**
 * Checks that Trident counts each word of a topic exactly once, whichever process dies, with both transactional and
 * opaque spouts.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { MasterBatchCoordinator } from "../../../src/trident/coordinator.ts";
import { KeyedMapState } from "../../../src/trident/state/map-state.ts";
import { SourceStep } from "../../../src/trident/steps/source-step.ts";
import { generateSeeds } from "../../kit/index.ts";
import { runSeed } from "./run-seed.ts";

const smoke = 25;
/** The maximum number of seeds allowed for finding each planted bug. */
const bugSeedsMax = 12;

describe("Trident counts each tuple once", () => {
  for (const isOpaque of [false, true])
    it(isOpaque ? "of an opaque spout" : "of a transactional spout", async (context) => {
      let deaths = 0;
      for (const seed of generateSeeds({ smoke })) {
        const sight = await runSeed(seed, { isOpaque });
        assert.deepEqual(sight.violations, [], `seed ${seed}`);
        deaths += sight.deaths;
      }
      context.diagnostic(`${deaths} deaths`);
      assert.ok(deaths > 0);
    });
});

/** Each function puts a bug into the running code, and returns a function that removes it. */
const plantedBugs: Readonly<Record<string, { readonly isOpaque: boolean; readonly plant: () => () => void }>> = {
  "a state forgets what it has committed": { isOpaque: false, plant: () => plantAmnesia("last") },
  "a replayed batch is added to its own earlier result": { isOpaque: true, plant: () => plantAmnesia("before") },
  "a coordinator keeps the batches after a failed batch": {
    isOpaque: true,
    plant: () => {
      const { fail } = MasterBatchCoordinator.prototype;
      MasterBatchCoordinator.prototype.fail = function (this: MasterBatchCoordinator, messageId) {
        const { txid } = messageId as { readonly txid: number };
        (this as unknown as { readonly active: Map<number, unknown> }).active.delete(txid);
      };
      return () => {
        MasterBatchCoordinator.prototype.fail = fail;
      };
    },
  },
  "a spout does not store its offset": {
    isOpaque: true,
    plant: () => {
      const { finish } = SourceStep.prototype;
      SourceStep.prototype.finish = () => undefined;
      return () => {
        SourceStep.prototype.finish = finish;
      };
    },
  },
};

/** Plants a bug: when a commit begins, the state forgets the previous commit, or the values from before that commit. */
function plantAmnesia(what: "last" | "before"): () => void {
  const { beginCommit } = KeyedMapState.prototype;
  KeyedMapState.prototype.beginCommit = async function (this: KeyedMapState<unknown>, txid) {
    const state = this as unknown as { last: { readonly before: readonly unknown[] } | null };
    if (what === "last") state.last = null;
    else if (state.last !== null) state.last = { ...state.last, before: [] };
    return beginCommit.call(this, txid);
  };
  return () => {
    KeyedMapState.prototype.beginCommit = beginCommit;
  };
}

describe("the simulation detects a planted bug in Trident:", () => {
  for (const [name, { isOpaque, plant }] of Object.entries(plantedBugs)) {
    it(name, { skip: process.env.STORM_LAB_SEED !== undefined && "it needs many seeds" }, async (context) => {
      context.after(plant());
      for (let seed = 1; seed <= bugSeedsMax; seed++)
        if ((await runSeed(seed, { isOpaque })).violations.length > 0) return;
      assert.fail(`nothing was seen of it in ${bugSeedsMax} seeds`);
    });
  }
});
