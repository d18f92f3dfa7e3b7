/**
 * Kills the workers of stateful bolts at every step of a checkpoint.
 * No committed update may be lost, and none may be invented.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { StatefulBoltExecutor } from "../../../../src/storm/stateful/stateful-bolt-executor.ts";
import { WindowedBoltExecutor } from "../../../../src/storm/stateful/windowing/windowed-bolt-executor.ts";
import type { OutputCollector, Tuple } from "../../../../src/storm/topology/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { planKills, runCounted, workers } from "./run-counted.ts";

/** The private parts of the executor, into which the test puts a bug. */
interface Inside {
  acked: Tuple[];
  prepared: Tuple[];
  collector: OutputCollector;
  execute(tuple: Tuple): void | Promise<void>;
  take(action: string, txid: number): Promise<boolean>;
}

const inside = StatefulBoltExecutor.prototype as unknown as Inside;

const plantedBugs = [
  {
    name: "keep their windows when their state is rolled back",
    plant: () => {
      const { resetWindows } = WindowedBoltExecutor.prototype;
      WindowedBoltExecutor.prototype.resetWindows = async () => {};
      return () => Object.assign(WindowedBoltExecutor.prototype, { resetWindows });
    },
  },
  {
    name: "ack at once",
    plant: () => {
      const { execute } = inside;
      inside.execute = function (tuple) {
        const executed = execute.call(this, tuple);
        for (const each of this.acked.splice(0)) this.collector.ack(each);
        return executed;
      };
      return () => Object.assign(inside, { execute });
    },
  },
  {
    name: "ack when their state is prepared, though it may yet be rolled back",
    plant: () => {
      const { take } = inside;
      inside.take = async function (action, txid) {
        const isDone = await take.call(this, action, txid);
        if (action === "PREPARE") for (const each of this.prepared.splice(0)) this.collector.ack(each);
        return isDone;
      };
      return () => Object.assign(inside, { take });
    },
  },
];

describe("states whose workers are killed", () => {
  it("have every acked item, and none more often than it was emitted", async () => {
    let runs = 0;
    let deaths = 0;
    let replays = 0;
    for (const seed of generateSeeds({ smoke: 30 })) {
      const result = await runCounted(seed, planKills(seed));
      assert.deepEqual(result.violations, [], `npm test -- --kinds sim --seed ${seed} sim/storm/stateful`);
      runs++;
      deaths += result.deaths;
      replays += result.replays;
    }
    if (runs >= 30) assert.ok(deaths >= runs && replays > runs, `felt: ${deaths} deaths, ${replays} replays`);
  });

  it("stay correct when a worker dies at any single runtime call within a few checkpoints", async () => {
    for (let operation = 1; operation <= 50; operation++) {
      const kill = { worker: operation % workers, operation, atMs: 150 };
      const { violations, deaths } = await runCounted(1, [kill]);
      assert.deepEqual([violations, deaths], [[], 1], `call ${operation}`);
    }
  });

  for (const { name, plant } of plantedBugs) {
    it(`fail the simulation's checks when their bolts ${name}`, async (t) => {
      t.after(plant());
      const found: number[] = [];
      // Try many seeds, because the bug that retains windows shows in only one of the first 120.
      for (let seed = 1; seed <= 300 && found.length === 0; seed++)
        if ((await runCounted(seed, planKills(seed))).violations.length > 0) found.push(seed);
      assert.notDeepEqual(found, []);
    });
  }

  it("count each item exactly once when no worker dies", async () => {
    assert.deepEqual(await runCounted(3, []), { violations: [], deaths: 0, replays: 0 });
  });
});
