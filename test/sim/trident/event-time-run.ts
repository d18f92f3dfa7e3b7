/** Runs an event-time query while workers and the database are killed at random points. */

import type { Runtime, SeededRandom } from "../../../src/runtime/index.ts";
import { redisServer, SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { type Conf, topologyDefaults } from "../../../src/storm/topology/index.ts";
import { type Aggregator, ChangelogMapStateFactory, type Stream, TridentTopology } from "../../../src/trident/index.ts";
import type { Query } from "../../kit/event-time/model.ts";
import { addQuery, toRowStream } from "../../kit/event-time/queries.ts";
import { Coordinator } from "../storm/executor/coordinator.ts";
import { createRemoteState } from "./remote-state.ts";

const faultyMs = 3000;
/** Each attempt at a batch may take two message timeouts. */
const recoveryMs = 300_000;

export interface Attempt {
  readonly txid: number;
  readonly rows: string[];
}

export interface RunOptions {
  readonly seed: number;
  readonly random: SeededRandom;
  readonly query: Query;
  readonly conf?: Conf;
  addEvents(topology: TridentTopology, runtime: Runtime): Stream;
  isOver(attempts: readonly Attempt[]): boolean;
}

/** Runs the query, and returns the rows of each batch attempt that reached the end of the topology. */
export async function runWithKills({ seed, random, query, conf, addEvents, isOver }: RunOptions) {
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
      ...conf,
    },
    makeTopology: ({ runtime }) => {
      const topology = new TridentTopology();
      const events = addEvents(topology, runtime).parallelismHint(senders);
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
  await world.until(() => isOver(attempts), { what: `the last batch of seed ${seed}`, deadlineMs: recoveryMs });
  return { attempts, deaths: coordinator.deaths };
}
