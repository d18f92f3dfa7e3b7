/**
 * Randomizes a sink's speed, startup delay, size limit and backlog. With defaults and no faults, each record must be
 * written once.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Conf, FailedException, type OutputCollector, TopologyBuilder, type Tuple } from "../../../src/index.ts";
import { pause, SeededRandom } from "../../../src/runtime/index.ts";
import { type Guarantee, KafkaTridentSpoutOpaque, TridentTopology } from "../../../src/trident/index.ts";
import { generateSeeds } from "../../kit/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createRecords, createSpout, Topic } from "../../unit/connectors/fake-topic.ts";

/** Fewer polls make the simulation cheaper. */
const rarePolls = { "topology.sleep.spout.wait.strategy.time.ms": 200 };

/**
 * A Kafka backlog in two partitions, and a table that accepts `rate` rows per second and at most `rowsMax` per
 * statement.
 */
class Pipeline {
  readonly cluster = new VirtualCluster();
  readonly written: string[] = [];
  readonly #topic: Topic;
  readonly #rate: number;
  readonly #rowsMax: number;

  constructor(backlog: number, rate: number, rowsMax = Number.POSITIVE_INFINITY) {
    const offsets = Array.from({ length: Math.ceil(backlog / 2) }, (_, offset) => offset);
    this.#topic = new Topic(createRecords(offsets, "a"), createRecords(offsets, "b"));
    this.#topic.fetchRecordsMax = 2000;
    this.#rate = rate;
    this.#rowsMax = rowsMax;
  }

  async insert(tuples: readonly Pick<Tuple, "getStringByField">[]): Promise<void> {
    if (tuples.length > this.#rowsMax) throw new FailedException("too many rows");
    await pause(this.cluster.runtime.timers, (1000 * tuples.length) / this.#rate);
    for (const tuple of tuples) this.written.push(tuple.getStringByField("value"));
  }

  async insertAndAck(tuples: readonly Tuple[], out: OutputCollector): Promise<void> {
    await this.insert(tuples);
    for (const tuple of tuples) out.ack(tuple);
  }

  async startBolt(execute: (tuple: Tuple, out: OutputCollector) => void | Promise<void>, tasks = 1, conf: Conf = {}) {
    const builder = new TopologyBuilder();
    builder.setSpout("t", () => createSpout(this.#topic, this.cluster.runtime), tasks);
    builder.setBolt("sink", bolt({ execute })).shuffleGrouping("t");
    await this.cluster.submit(builder.createTopology(), { ...rarePolls, ...conf });
  }

  async startTrident(guarantee: Guarantee): Promise<void> {
    this.#topic.serve(this.cluster.runtime);
    const topology = new TridentTopology();
    const table = { guarantee, makeState: () => ({ beginCommit() {}, commit() {} }) };
    topology
      .newStream("t", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }))
      .partitionPersist(table, ["value"], { updateState: (_state, tuples) => this.insert(tuples) });
    await this.cluster.submit(topology.build(), rarePolls);
  }

  /** Asserts that each row is written once, within the time that the table needs plus `spareMs`. */
  async assertWrittenOnce(what: string, spareMs: number): Promise<void> {
    const values = this.#topic.partitions.flat().map(([, value]) => value);
    const deadlineMs = (1000 * values.length) / this.#rate + spareMs;
    await this.cluster.runUntil(() => this.written.length >= values.length, what, deadlineMs);
    await this.cluster.world.run({ forMs: 61_000 });
    assert.equal(this.written.length, values.length, what);
    assert.deepEqual(this.written.toSorted(), values.sort(), what);
  }
}

/**
 * Generates random cases: a rate of 1 to 256 rows per second, and a backlog that takes up to 180 s (six message
 * timeouts) to write.
 */
function* drawCases(name: string) {
  for (const seed of generateSeeds({ smoke: 5 })) {
    const random = new SeededRandom(seed, name);
    const rate = 2 ** (random.below(81) / 10);
    yield { what: `seed ${seed}`, random, rate, backlog: Math.min(5000, rate * (30 + random.below(150))) };
  }
}

describe("writing a backlog", () => {
  it("a bolt that starts late and writes one row at a time writes each record once", async () => {
    for (const { what, random, rate, backlog } of drawCases("rows")) {
      const pipeline = new Pipeline(backlog, rate);
      const tasks = 1 + random.below(2);
      const delayMs = random.below(100_000);
      const started = pause(pipeline.cluster.runtime.timers, delayMs);
      await pipeline.startBolt((tuple, out) => started.then(() => pipeline.insertAndAck([tuple], out)), tasks);
      await pipeline.assertWrittenOnce(what, delayMs + 10_000);
    }
  });

  it("a slow bolt with ticks writes each record once", async () => {
    for (const { what, random, rate } of drawCases("ticks")) {
      const pipeline = new Pipeline(700, rate ** 0.5);
      await pipeline.startBolt(
        (tuple, out) => (tuple.getSourceStreamId() === "__tick" ? undefined : pipeline.insertAndAck([tuple], out)),
        1 + random.below(2),
        { "topology.tick.tuple.freq.secs": 10 },
      );
      await pipeline.assertWrittenOnce(what, 10_000);
    }
  });

  it("a bolt that suddenly slows down, and then loses a tuple, writes each record once", async () => {
    for (const { what, random, rate } of drawCases("slowdown")) {
      const pipeline = new Pipeline(6000, 4 * rate ** 0.5);
      let executed = 0;
      await pipeline.startBolt((tuple, out) => {
        if (++executed > 3000) return executed === 3100 ? undefined : pipeline.insertAndAck([tuple], out);
        pipeline.written.push(tuple.getStringByField("value"));
        return out.ack(tuple);
      }, 1 + random.below(2));
      await pipeline.assertWrittenOnce(what, 90_000);
    }
  });

  it("a bolt that writes its queued rows together, and fails oversized batches, writes each record once", async () => {
    for (const { what, random, rate, backlog } of drawCases("bulk")) {
      const pipeline = new Pipeline(backlog, rate, 2 ** (2 + random.below(10)));
      const waiting: Tuple[] = [];
      let writing = Promise.resolve();
      await pipeline.startBolt((tuple, out) => {
        if (waiting.push(tuple) > 1) return;
        writing = writing.then(() => {
          const tuples = waiting.splice(0);
          return pipeline.insertAndAck(tuples, out).catch(() => {
            for (const each of tuples) out.fail(each);
          });
        });
      });
      await pipeline.assertWrittenOnce(what, 120_000);
    }
  });

  for (const [guarantee, rowsMin] of [
    ["none", 4],
    ["opaque", 500],
  ] as const)
    it(`a state (${guarantee}) that accepts at least ${rowsMin} rows writes each record once`, async () => {
      for (const { what, random, rate, backlog } of drawCases(guarantee)) {
        const pipeline = new Pipeline(backlog, rate * 100 ** random.below(2), rowsMin * 2 ** random.below(4));
        await pipeline.startTrident(guarantee);
        await pipeline.assertWrittenOnce(what, 600_000);
      }
    });

  it("a bolt that waits for 1,000 rows writes each record once", async () => {
    const pipeline = new Pipeline(5000, 2000);
    const held: Tuple[] = [];
    await pipeline.startBolt((tuple, out) =>
      held.push(tuple) < 1000 ? undefined : pipeline.insertAndAck(held.splice(0), out),
    );
    // Allow extra time, because for the first 20 s the spout cannot tell this bolt from one that starts late.
    await pipeline.assertWrittenOnce("all rows", 30_000);
  });

  it("a bolt that waits for 1,000 rows and loses one batch writes each record once", async () => {
    const pipeline = new Pipeline(5000, 2000);
    const held: Tuple[] = [];
    let writes = 0;
    await pipeline.startBolt(async (tuple, out) => {
      if (held.push(tuple) < 1000) return;
      const tuples = held.splice(0);
      if (++writes !== 5) await pipeline.insertAndAck(tuples, out);
    });
    await pipeline.assertWrittenOnce("all rows", 100_000);
  });

  for (const seconds of [1, 5, 10, 20])
    it(`a bolt that flushes every ${seconds} s writes each record once`, async () => {
      const pipeline = new Pipeline(3000, 100_000);
      const held: Tuple[] = [];
      await pipeline.startBolt((tuple, out) => {
        if (held.push(tuple) === 1)
          pipeline.cluster.runtime.timers.after(seconds * 1000, () => void pipeline.insertAndAck(held.splice(0), out));
      });
      // Allow extra time, because the spout sends one smaller round to tell this bolt from a slow one.
      await pipeline.assertWrittenOnce("all rows", 45_000 + seconds * 1000);
    });
});

it("the user's topology.max.spout.pending takes precedence", async () => {
  const pipeline = new Pipeline(1000, 1);
  let pending = 0;
  await pipeline.startBolt(() => void pending++, 1, { "topology.max.spout.pending": 700 });
  await pipeline.cluster.world.run({ forMs: 2000 });
  assert.equal(pending, 700);
});
