/**
 * Runs one seed: counts the words of a topic with Trident while workers and the database are killed at random points
 * and batches fail, and then checks the counts.
 */

import { FailedException } from "../../../src/index.ts";
import { getErrorMessage } from "../../../src/platform/base/index.ts";
import { type Database, SeededRandom } from "../../../src/runtime/index.ts";
import { redisServer, SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { type Conf, type StormTopology, topologyDefaults } from "../../../src/storm/topology/index.ts";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  type ReducerAggregator,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { chunkLimits } from "../../../src/trident/steps/chunk-writer.ts";
import { Coordinator } from "../storm/executor/coordinator.ts";
import { readChangelogCounts } from "./changelog-reader.ts";
import { createRemoteState } from "./remote-state.ts";
import { OpaqueTopicSpout, Topic, TransactionalTopicSpout } from "./topic.ts";

export interface TridentSight {
  readonly deaths: number;
  /** The invariant violations that were found. */
  readonly violations: readonly string[];
}

export interface SeedOptions {
  readonly isOpaque: boolean;
  /** Whether the counts are stored in a changelog instead of rows. Default: false. */
  readonly isChangelog?: boolean;
}

const database = "redis://db/0";
const rowsOfPartition = 60;
const faultyMs = 4000;
/** How often a tuple fails its batch while there are faults. */
const failureChance = 0.02;
/** Each attempt at a batch may take two message timeouts. */
const recoveryMs = 300_000;
const lookMs = 500;
/** The time to wait for a duplicate count to appear. */
const settleMs = 3000;

const countingReducer: ReducerAggregator<number> = { init: () => 0, reduce: (count) => count + 1 };

const conf: Conf = {
  ...topologyDefaults,
  "topology.message.timeout.secs": 1,
  "topology.trident.batch.emit.interval.millis": 1,
};

class Run {
  readonly violations: string[] = [];
  readonly coordinator: Coordinator;
  readonly #isOpaque: boolean;
  readonly #isChangelog: boolean;
  readonly #isReducer: boolean;
  readonly #random: SeededRandom;
  readonly #failures: SeededRandom;
  readonly #world: SimulatedWorld;
  readonly #topic: Topic;
  readonly #workers: number;
  readonly #spoutTasks: number;
  readonly #countTasks: number;
  #databaseId: number;

  constructor(seed: number, { isOpaque, isChangelog = false }: SeedOptions) {
    this.#isChangelog = isChangelog;
    this.#isOpaque = isOpaque;
    this.#isReducer = seed % 3 === 0;
    this.#random = new SeededRandom(seed, "trident");
    this.#failures = new SeededRandom(seed, "failures");
    this.#world = new SimulatedWorld({ seed, logLevel: "error" });
    this.#databaseId = this.#startDatabase();
    const random = this.#random;
    const world = this.#world;
    this.#topic = new Topic(random, 1 + random.below(4), rowsOfPartition);
    this.#workers = 1 + random.below(3);
    this.#spoutTasks = 1 + random.below(3);
    this.#countTasks = 1 + random.below(3);
    const memory = createRemoteState(random);
    this.coordinator = new Coordinator({
      world,
      workers: this.#workers,
      conf: { ...conf, "topology.max.spout.pending": 1 + random.below(4), "topology.acker.executors": this.#workers },
      makeTopology: () => this.#buildTopology(),
      restartDelayMs: () => random.below(1500),
      moves: () => random.below(3) === 0,
      transactional: ({ runtime }) => memory(runtime),
    });
  }

  async waitUntilCounted(): Promise<void> {
    const world = this.#world;
    const topic = this.#topic;
    const total = sumCounts(topic.counts);
    const endMs = world.nowMs + recoveryMs;
    while (world.nowMs < faultyMs || sumCounts(await this.#readCounts()) < total) {
      if (world.nowMs > endMs) throw new Error(`${sumCounts(await this.#readCounts())} of ${total} words are counted`);
      await world.run({ forMs: lookMs });
    }
    await world.run({ forMs: settleMs });
  }

  async compare(): Promise<void> {
    const found = await this.#readCounts();
    for (const [word, count] of this.#topic.counts)
      if (found.get(word) !== count) this.violations.push(`${word}: ${count}, and counted ${found.get(word)}`);
  }

  /** Kills workers at a random Runtime call, or pauses them. Also kills and restarts the database. */
  injectFaults(): void {
    const world = this.#world;
    const random = this.#random;
    for (let kill = 1 + random.below(6); kill > 0; kill--) {
      const operation = 1 + random.below(300);
      world.at(random.below(faultyMs), () => {
        const pid = this.#pickWorker();
        if (pid !== undefined) world.killAtOperation(pid, operation);
      });
    }
    if (random.chance(0.3))
      world.at(random.below(faultyMs / 2), () => {
        const pid = this.#pickWorker();
        if (pid === undefined) return;
        world.pause(pid);
        world.at(world.nowMs + random.below(faultyMs / 2), () => world.resume(pid));
      });
    if (random.chance(0.5))
      world.at(random.below(faultyMs / 2), () => {
        world.kill(this.#databaseId);
        world.at(world.nowMs + random.below(faultyMs / 2), () => {
          this.#databaseId = this.#startDatabase();
        });
      });
    world.at(faultyMs, () => {
      for (let worker = 0; worker < this.#workers; worker++) {
        const pid = this.coordinator.findPid(worker);
        if (pid !== undefined) world.killAtOperation(pid, Number.POSITIVE_INFINITY);
      }
    });
  }

  #buildTopology(): StormTopology {
    const sizes = new SeededRandom(this.#random.uint32(), "sizes");
    const spout = this.#isOpaque
      ? new OpaqueTopicSpout(this.#topic, sizes)
      : new TransactionalTopicSpout(this.#topic, sizes);
    const rows = new DatabaseMapStateFactory<number>(database, "counts", this.#isOpaque ? "opaque" : "transactional");
    const state = this.#isChangelog ? new ChangelogMapStateFactory<number>(database, "counts") : rows;
    const topology = new TridentTopology();
    topology
      .newStream<"sentence">("topic", spout)
      .parallelismHint(this.#spoutTasks)
      .peek(() => {
        if (this.#world.nowMs < faultyMs && this.#failures.chance(failureChance)) throw new FailedException("planned");
      })
      .flatMap(
        (tuple) =>
          tuple
            .getString(0)
            .split(" ")
            .map((word) => [word]),
        ["word"],
      )
      .groupBy(["word"])
      .persistentAggregate(state, ["word"], this.#isReducer ? countingReducer : new Count(), ["count"])
      .parallelismHint(this.#countTasks);
    return topology.build();
  }

  async #readCounts(): Promise<Map<string, number>> {
    const { runtime } = this.#world.start({ host: "eye" });
    const read = async () => {
      const opened = await runtime.databases.open(database);
      const counts = await (this.#isChangelog ? readChangelogCounts(opened, "counts") : readRows(opened));
      await opened.close();
      return counts;
    };
    return this.#world.finish(read(), { what: "the counts" });
  }

  #pickWorker(): number | undefined {
    return this.coordinator.findPid(this.#random.below(this.#workers));
  }

  #startDatabase(): number {
    return this.#world.start({ host: "db", program: redisServer }).pid;
  }
}

/** Lowers the limits so that even small batches are sent in chunks. Returns a function that restores them. */
export function lowerChunkLimits(): () => void {
  const limits = { ...chunkLimits };
  Object.assign(chunkLimits, { keysMin: 4, keysMax: 3 });
  return () => void Object.assign(chunkLimits, limits);
}

export async function runSeed(seed: number, options: SeedOptions): Promise<TridentSight> {
  const run = new Run(seed, options);
  try {
    run.coordinator.startAll();
    run.injectFaults();
    await run.waitUntilCounted();
    await run.compare();
  } catch (error) {
    run.violations.push(getErrorMessage(error));
  }
  return { deaths: run.coordinator.deaths, violations: run.violations };
}

async function readRows(opened: Database): Promise<Map<string, number>> {
  const parseWord = (key: string) => String((JSON.parse(key.slice("counts:".length)) as unknown[])[0]);
  return new Map([...(await opened.scan("counts:"))].map(([key, text]) => [parseWord(key), Number(text)]));
}

function sumCounts(counts: ReadonlyMap<string, number>): number {
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}
