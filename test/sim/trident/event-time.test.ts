/**
 * Checks that the same batches give the same windows, sessions and join results, while workers and the database are
 * killed at random points.
 */
import assert from "node:assert/strict";
import { it } from "node:test";
import { SeededRandom } from "../../../src/runtime/index.ts";
import type { ITridentSpout } from "../../../src/trident/index.ts";
import { drawBatches, drawQuery, queryKinds } from "../../kit/event-time/input.ts";
import { computeRows, type Event } from "../../kit/event-time/model.ts";
import { eventFields } from "../../kit/event-time/queries.ts";
import { generateSeeds } from "../../kit/index.ts";
import { runWithKills } from "./event-time-run.ts";

const batchCount = 30;

function createSpout(batches: readonly (readonly Event[])[]): ITridentSpout<null> {
  return {
    componentKind: "trident-spout",
    guarantee: "transactional",
    getOutputFields: () => eventFields,
    getCoordinator: () => ({ isReady: (txid) => txid <= batches.length, initializeTransaction: () => null }),
    getEmitter: (_streamId, _conf, context) => ({
      emitBatch: ({ txid }, _metadata, collector) => {
        const tasks = context.getComponentTasks(context.thisComponentId).length;
        for (const event of batches[txid - 1] ?? [])
          if (event[4] % tasks === context.thisTaskIndex) collector.emit(event);
      },
    }),
  };
}

for (const kind of queryKinds) {
  it(`each batch attempt yields the same rows as the model for ${kind}`, async (context) => {
    let deaths = 0;
    let replays = 0;
    for (const seed of generateSeeds({ smoke: 4 })) {
      const random = new SeededRandom(seed, kind);
      const query = drawQuery(random, kind);
      const batches = drawBatches(random, query, batchCount);
      const expected = computeRows(query, batches);
      const run = await runWithKills({
        seed,
        random,
        query,
        addEvents: (topology) => topology.newStream("events", createSpout(batches)),
        isOver: (attempts) => attempts.some(({ txid }) => txid === batches.length),
      });
      assert.equal(new Set(run.attempts.map(({ txid }) => txid)).size, batchCount, `seed ${seed}`);
      for (const { txid, rows } of run.attempts)
        assert.deepEqual(rows.sort(), expected[txid - 1], `seed ${seed}, batch ${txid}`);
      deaths += run.deaths;
      replays += run.attempts.length - batchCount;
    }
    context.diagnostic(`${deaths} deaths, ${replays} replayed commits`);
    assert.ok(deaths > 0);
  });
}
