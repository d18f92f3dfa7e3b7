/**
 * Checks that the same batches give the same windows, sessions and pairs, while workers and the database die
 * at any of their calls.
 */
import assert from "node:assert/strict";
import { it } from "node:test";
import {
  type Aggregator,
  ChangelogMapStateFactory,
  type ITridentSpout,
  TridentTopology,
} from "../../../../src/extensions/trident/index.ts";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { redisServer, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { topologyDefaults } from "../../../../src/storm/topology/index.ts";
import { drawBatches, drawQuery, queryKinds } from "../../../kit/event-time/input.ts";
import { computeRows, type Event, type Query } from "../../../kit/event-time/model.ts";
import { addQuery, eventFields, toRowStream } from "../../../kit/event-time/queries.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { Coordinator } from "../../storm/executor/coordinator.ts";
import { createRemoteState } from "./remote-state.ts";

const batchCount = 30;
const faultyMs = 3000;
/** Each attempt at a batch may take two message timeouts. */
const recoveryMs = 300_000;

interface Attempt {
  readonly txid: number;
  readonly rows: string[];
}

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

/** Returns the rows of each attempt that has reached the end of the topology. */
async function runWithKills(seed: number, random: SeededRandom, query: Query, batches: readonly Event[][]) {
  const world = new SimulatedWorld({ seed, logLevel: "error" });
  const startDatabase = () => world.start({ host: "db", program: redisServer }).pid;
  const databaseId = startDatabase();
  const attempts: Attempt[] = [];
  const record: Aggregator<Attempt> = {
    init: (txid) => ({ txid, rows: [] }),
    aggregate: ({ rows }, tuple) => void rows.push(tuple.getString(0)),
    complete: (attempt) => void attempts.push(attempt),
  };
  const [workers = 1, senders = 1, tasks = 1] = [1, 2, 3].map(() => 1 + random.below(3));
  const remote = createRemoteState(random);
  const coordinator = new Coordinator({
    world,
    workers,
    conf: {
      ...topologyDefaults,
      "topology.message.timeout.secs": 1,
      "topology.trident.batch.emit.interval.millis": 40,
      "topology.max.spout.pending": 1 + random.below(4),
      "topology.acker.executors": workers,
    },
    makeTopology: () => {
      const topology = new TridentTopology();
      const events = topology.newStream("events", createSpout(batches)).parallelismHint(senders);
      const results = addQuery(topology, events, query, new ChangelogMapStateFactory("redis://db/0", "open"));
      toRowStream(topology, results.parallelismHint(tasks), query).global().partitionAggregate(["row"], record, []);
      return topology.build();
    },
    restartDelayMs: () => random.below(500),
    moves: () => random.below(3) === 0,
    transactional: ({ runtime }) => remote(runtime),
  });
  coordinator.startAll();
  for (let kills = 2 + random.below(5); kills > 0; kills--)
    world.at(random.below(faultyMs), () => {
      const pid = coordinator.findPid(random.below(workers));
      if (pid !== undefined) world.killAtOperation(pid, 1 + random.below(100));
    });
  if (random.chance(0.5))
    world.at(random.below(faultyMs / 2), () => {
      world.kill(databaseId);
      world.at(world.nowMs + random.below(faultyMs / 2), startDatabase);
    });
  const isOver = () => attempts.some(({ txid }) => txid === batches.length);
  await world.until(isOver, { what: `the last batch of seed ${seed}`, deadlineMs: recoveryMs });
  return { attempts, deaths: coordinator.deaths };
}

for (const kind of queryKinds) {
  it(`each attempt at a batch gives the model's rows for ${kind}`, async (context) => {
    let deaths = 0;
    let replays = 0;
    for (const seed of generateSeeds({ smoke: 4 })) {
      const random = new SeededRandom(seed, kind);
      const query = drawQuery(random, kind);
      const batches = drawBatches(random, query, batchCount);
      const expected = computeRows(query, batches);
      const run = await runWithKills(seed, random, query, batches);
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
