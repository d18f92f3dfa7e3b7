/**
 * Kills DRPC clients, topologies and servers, and restarts the servers. Each call must complete once and in time, with
 * its own result or with a failure that a fault explains. A completed call must not be handed to a topology, and a
 * killed spout must not fail a call. The simulation must also detect planted bugs.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { assertEvery, generateSeeds } from "../../../kit/index.ts";
import { runSeed, type Sight } from "./drpc-world.ts";
import { type ServerKind, serverKinds } from "./server-kinds.ts";

const smoke = 12;
/** The maximum number of seeds allowed for finding each planted bug. */
const bugSeedsMax = 25;

async function observeSeed(seed: number, kind: ServerKind): Promise<Sight> {
  return runSeed(seed, kind).catch((error: unknown) => {
    throw new Error(`seed ${seed}`, { cause: error });
  });
}

it("each DRPC call completes once, correctly and in time, while processes are killed", async (context) => {
  const all = { answered: 0, failed: 0, again: 0, withdrawn: 0, timedOut: 0 };
  for (const seed of generateSeeds({ smoke })) {
    const { faults, ...counts } = await observeSeed(seed, "whole");
    assert.deepEqual(faults, [], `seed ${seed}`);
    for (const name of Object.keys(all) as (keyof typeof all)[]) all[name] += counts[name];
  }
  context.diagnostic(JSON.stringify(all));
  assertEvery(Object.values(all), (count) => count > 0, JSON.stringify(all));
});

describe("the simulation detects a planted bug in the DRPC server:", () => {
  for (const kind of Object.keys(serverKinds) as ServerKind[]) {
    if (kind === "whole") continue;
    it(kind, { skip: process.env.STORM_LAB_SEED !== undefined && "it needs many seeds" }, async () => {
      for (let seed = 1; seed <= bugSeedsMax; seed++) {
        const { faults } = await observeSeed(seed, kind);
        if (faults.length > 0) return;
      }
      assert.fail(`nothing was seen of it in ${bugSeedsMax} seeds`);
    });
  }
});
