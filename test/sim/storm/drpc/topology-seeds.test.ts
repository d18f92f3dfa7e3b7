/**
 * Kills parts of a DRPC topology. Each call must complete once and in time, with its own result or with a failure that
 * a fault explains. After the faults, every call must succeed. The simulation must also detect planted bugs.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { CoordinatedBolt, coordinatedStreamId } from "../../../../src/storm/coordination/index.ts";
import { DRPCSpout } from "../../../../src/storm/drpc/topology/drpc-spout.ts";
import { JoinResult } from "../../../../src/storm/drpc/topology/join-result.ts";
import { RemoteSender } from "../../../../src/storm/drpc/topology/result-sender.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { runTopologySeed, type TopologySight } from "./topology-world.ts";

const smoke = 25;
/** The maximum number of seeds allowed for finding each planted bug. */
const bugSeedsMax = 10;

async function observeSeed(seed: number, options?: { kills: boolean }): Promise<TopologySight> {
  return runTopologySeed(seed, options).catch((error: unknown) => {
    throw new Error(`seed ${seed}`, { cause: error });
  });
}

it("each call to a DRPC topology completes once, correctly and in time, while processes are killed", async (context) => {
  const all = { answered: 0, failed: 0, kills: 0 };
  for (const seed of generateSeeds({ smoke })) {
    const { faults, ...counts } = await observeSeed(seed);
    assert.deepEqual(faults, [], `seed ${seed}`);
    for (const name of Object.keys(all) as (keyof typeof all)[]) all[name] += counts[name];
  }
  context.diagnostic(JSON.stringify(all));
  assert.ok(all.answered > all.failed && all.failed > 0 && all.kills > 0, JSON.stringify(all));
});

/** Each function puts a bug into the running code, and returns a function that removes it. */
const plantedBugs: Readonly<Record<string, () => () => void>> = {
  "it expects one tuple too few for a request": () => {
    const { execute } = CoordinatedBolt.prototype;
    CoordinatedBolt.prototype.execute = function (this: CoordinatedBolt, tuple) {
      if (tuple.getSourceStreamId() !== coordinatedStreamId) return execute.call(this, tuple);
      const decrement = () => Math.max(0, tuple.getNumber(1) - 1);
      return execute.call(this, Object.create(tuple, { getNumber: { value: decrement } }));
    };
    return () => {
      CoordinatedBolt.prototype.execute = execute;
    };
  },
  "its spout does not report failures": () => {
    const { fail } = DRPCSpout.prototype;
    DRPCSpout.prototype.fail = () => {};
    return () => {
      DRPCSpout.prototype.fail = fail;
    };
  },
  "results are returned for the previous call": () => {
    const { send } = RemoteSender.prototype;
    let last = "";
    let count = 0;
    RemoteSender.prototype.send = function (this: RemoteSender, result) {
      const request_id = ++count % 20 === 0 ? last : result.request_id;
      last = result.request_id;
      return send.call(this, { ...result, request_id });
    };
    return () => {
      RemoteSender.prototype.send = send;
    };
  },
  "results are joined with the wrong return information": () => {
    const { execute } = JoinResult.prototype;
    let kept: Parameters<typeof execute>[0] | null = null;
    JoinResult.prototype.execute = function (this: JoinResult, tuple) {
      // Sometimes the first value of a request's tuples is replaced by another request's.
      if (kept !== null && kept.getSourceComponent() !== tuple.getSourceComponent()) {
        const id = kept.getValue(0);
        execute.call(
          this,
          Object.create(tuple, { getValue: { value: (at: number) => (at === 0 ? id : tuple.getValue(at)) } }),
        );
        kept = null;
        return;
      }
      kept = tuple;
      execute.call(this, tuple);
    };
    return () => {
      JoinResult.prototype.execute = execute;
    };
  },
};

describe("the simulation detects a planted bug in a DRPC topology:", () => {
  for (const [name, plant] of Object.entries(plantedBugs)) {
    it(name, { skip: process.env.STORM_LAB_SEED !== undefined && "it needs many seeds" }, async (context) => {
      context.after(plant());
      for (let seed = 1; seed <= bugSeedsMax; seed++) {
        const faults = await observeSeed(seed).then(
          (sight) => sight.faults,
          (error: unknown) => [String(error)],
        );
        if (faults.length > 0) return;
      }
      assert.fail(`nothing was seen of it in ${bugSeedsMax} seeds`);
    });
  }
});
