/** A sink pauses for longer than the message timeout, and nothing fails. Each record must be processed once. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { BatchWriterBolt, type Entry } from "../../../src/connectors/batch-writer-bolt.ts";
import {
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  TopologyBuilder,
  type Tuple,
} from "../../../src/index.ts";
import { pause } from "../../../src/runtime/index.ts";
import { KafkaTridentSpoutOpaque, TridentTopology } from "../../../src/trident/index.ts";
import { basicBolt, bolt } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createRecords, createSpout, Topic } from "../../unit/connectors/fake-topic.ts";

const records = 2000;
const pauseMs = 130_000;
const rarePolls = { "topology.sleep.spout.wait.strategy.time.ms": 200 };

/** A topic, and a database whose write of the 500th row takes `pauseMs`. */
class Pipeline {
  readonly cluster = new VirtualCluster();
  readonly topic = new Topic(createRecords([...Array(records).keys()], "a"));
  readonly builder = new TopologyBuilder();
  counted = 0;
  written = 0;
  countedInPause = 0;

  constructor() {
    this.topic.fetchRecordsMax = records;
    this.builder.setSpout("t", () => createSpout(this.topic, this.cluster.runtime));
    const count = basicBolt({
      declares: ["n"],
      execute: (tuple, out) => void (tuple.getSourceStreamId() === "__tick" || out.emit([++this.counted])),
    });
    this.builder.setBolt("count", count).shuffleGrouping("t");
  }

  async write(rows: number): Promise<void> {
    const isPausing = this.written < 500 && this.written + rows >= 500;
    this.written += rows;
    if (!isPausing) return;
    await pause(this.cluster.runtime.timers, 1000);
    const before = this.counted;
    await pause(this.cluster.runtime.timers, pauseMs);
    this.countedInPause = this.counted - before;
  }

  async run(conf: Conf = {}, topology = this.builder.createTopology()): Promise<void> {
    await this.cluster.submit(topology, { ...rarePolls, ...conf });
    await this.cluster.world.run({ forMs: pauseMs + 200_000 });
  }
}

for (const conf of [{}, { "topology.workers": 3 }, { "topology.max.spout.pending": 700 }])
  it(`a sink pauses in execute, with ${JSON.stringify(conf)}`, async () => {
    const pipeline = new Pipeline();
    pipeline.builder.setBolt("sink", basicBolt({ execute: () => pipeline.write(1) })).shuffleGrouping("count");
    await pipeline.run(conf);
    assert.deepEqual([pipeline.counted, pipeline.written, pipeline.countedInPause], [records, records, 0]);
  });

for (const tickSecs of [7, 16])
  it(`a sink pauses while it writes its buffer at a tick, every ${tickSecs} s`, async () => {
    const pipeline = new Pipeline();
    const held: Tuple[] = [];
    const sink = bolt({
      execute: async (tuple, out) => {
        if (tuple.getSourceStreamId() !== "__tick") return void held.push(tuple);
        await pipeline.write(held.length);
        for (const each of held.splice(0)) out.ack(each);
      },
    });
    pipeline.builder.setBolt("sink", sink).shuffleGrouping("count");
    await pipeline.run({ "topology.tick.tuple.freq.secs": tickSecs });
    assert.deepEqual([pipeline.counted, pipeline.written], [records, records]);
  });

it("a connector's bolt pauses after execute has returned", async () => {
  const pipeline = new Pipeline();
  class Writer extends BatchWriterBolt<null> {
    protected override async connect() {}
    protected override async disconnect() {}
    protected override convert = () => null;
    protected override async write(batch: readonly Entry<null>[]) {
      await pipeline.write(batch.length);
      this.ack(batch);
    }
  }
  pipeline.builder.setBolt("sink", () => new Writer()).shuffleGrouping("count");
  await pipeline.run();
  assert.deepEqual([pipeline.counted, pipeline.written], [records, records]);
});

it("a stateful sink pauses, which holds up a checkpoint", async () => {
  const pipeline = new Pipeline();
  class Sink extends BaseStatefulBolt<KeyValueState<string, number>> {
    collector!: OutputCollector;
    override prepare(_conf: Conf, _context: unknown, collector: OutputCollector) {
      this.collector = collector;
    }
    override initState() {}
    override async execute(tuple: Tuple) {
      await pipeline.write(1);
      this.collector.ack(tuple);
    }
  }
  pipeline.builder.setBolt("sink", () => new Sink()).shuffleGrouping("count");
  await pipeline.run();
  assert.deepEqual([pipeline.counted, pipeline.written], [records, records]);
});

it("a Trident state without transaction ids pauses", async () => {
  const pipeline = new Pipeline();
  pipeline.topic.serve(pipeline.cluster.runtime);
  const topology = new TridentTopology();
  topology
    .newStream("t", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }))
    .partitionPersist({ guarantee: "none", makeState: () => ({ beginCommit() {}, commit() {} }) }, ["value"], {
      updateState: (_state, tuples) => pipeline.write(tuples.length),
    });
  await pipeline.run({}, topology.build());
  assert.equal(pipeline.written, records);
});

it("a tuple that a bolt loses still times out within two message timeouts", async () => {
  const pipeline = new Pipeline();
  const sink = bolt({ execute: (tuple, out) => void (++pipeline.written === 1 || out.ack(tuple)) });
  pipeline.builder.setBolt("sink", sink).shuffleGrouping("count");
  await pipeline.cluster.submit(pipeline.builder.createTopology(), rarePolls);
  await pipeline.cluster.runUntil(() => pipeline.written === records + 1, "the replay", 62_000);
});
