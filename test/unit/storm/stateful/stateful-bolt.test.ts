/** Tests stateful bolts in whole topologies on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  BaseStatefulBolt,
  BaseStatefulWindowedBolt,
  type Conf,
  Count,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  type TupleWindow,
} from "../../../../src/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { basicBolt, bolt, spout } from "../../../kit/scripted-components.ts";
import { VirtualCluster, withCode } from "../../../kit/virtual-cluster.ts";
import { Join, numberTuples, Seen } from "./components.ts";

type Counts = KeyValueState<string, number>;

/** Counts words, and records its calls. */
class WordCount extends BaseStatefulBolt<Counts> {
  readonly calls: string[];
  private counts!: Counts;
  private collector!: OutputCollector;

  constructor(calls: string[] = []) {
    super();
    this.calls = calls;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    context.publish(context.thisComponentId, () => new Map(this.counts));
  }

  override initState(counts: Counts): void {
    this.calls.push("init");
    this.counts = counts;
  }

  override execute(tuple: Tuple): void {
    const word = tuple.getString(0);
    this.counts.put(word, this.counts.get(word, 0) + 1);
    this.collector.emit(tuple, [word, this.counts.get(word)]);
    this.collector.ack(tuple);
  }

  override prePrepare(txid: number): void {
    this.calls.push(`prepare ${txid}`);
  }

  override preCommit(txid: number): void {
    this.calls.push(`commit ${txid}`);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "count"]);
  }
}

const words = "a b a c a b".split(" ").map((word) => [word]);

describe("a stateful bolt", () => {
  it("takes more tuples between two checkpoints than a call can have arguments", async () => {
    const count = 200_000;
    let emitted = 0;
    const many = spout({
      declares: ["word"],
      nextTuple: (collector) => (emitted++ < count ? void collector.emit(["a"]) : collector.exhausted()),
    });
    const builder = new TopologyBuilder();
    builder.setSpout("words", many);
    builder.setBolt("count", () => new WordCount()).shuffleGrouping("words");
    const { results } = await new VirtualCluster().complete(builder.createTopology());
    assert.deepEqual({ ...(results.count as object) }, { a: count });
  });

  it("gets its state before the first tuple, and its tuples are acked after a commit", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const calls: string[] = [];
    const builder = new TopologyBuilder();
    const source = builder.setSpout("words", listSpout(words, record, { fields: ["word"] }));
    const counted = builder.setBolt("count", () => new WordCount(calls)).fieldsGrouping(source, ["word"]);
    const seen = new Seen();
    builder.setBolt("seen", seen.bolt).fieldsGrouping(counted, ["count"]);
    const report = await cluster.complete(builder.createTopology(), { "topology.workers": 2 });
    assert.deepEqual({ ...(report.results.count as object) }, { a: 3, b: 2, c: 1 });
    assert.deepEqual([record.acks.length, record.fails.length, seen.values.length], [6, 0, 6]);
    assert.equal(calls[0], "init");
    assert.deepEqual(calls.slice(-2), [`prepare ${calls.length / 2 - 1.5}`, `commit ${calls.length / 2 - 1.5}`]);
    assert.deepEqual(cluster.errors, []);
  });

  it("restores its state with more workers, although the added ackers change its task ids", async () => {
    const cluster = new VirtualCluster();
    const countOn = async (workers: number) => {
      const builder = new TopologyBuilder();
      const source = builder.setSpout("words", listSpout(words, new ListRecord(), { fields: ["word"] }));
      builder.setBolt("count", () => new WordCount(), 2).fieldsGrouping(source, ["word"]);
      const conf = {
        "topology.workers": workers,
        "topology.state.provider": "sqlite",
        "topology.state.provider.config": "sqlite:/counts.db",
      };
      return { ...((await cluster.complete(builder.createTopology(), conf)).results.count as object) };
    };
    assert.deepEqual(await countOn(1), { a: 3, b: 2, c: 1 });
    assert.deepEqual(await countOn(2), { a: 6, b: 4, c: 2 });
  });

  it("works together with basic, windowed and plain bolts, which pass checkpoints on", async () => {
    const cluster = new VirtualCluster();
    const seen = new Seen();
    const builder = new TopologyBuilder();
    builder.setSpout("lines", listSpout([["a b"], ["c a"], ["d"]], new ListRecord()), 2);
    const splits = basicBolt({
      declares: ["word"],
      execute: (tuple, out) =>
        tuple
          .getString(0)
          .split(" ")
          .forEach((word) => void out.emit([word])),
    });
    builder.setBolt("split", splits, 3).shuffleGrouping("lines");
    builder.setBolt("count", () => new WordCount(), 2).fieldsGrouping("split", ["word"]);
    builder.setBolt("pairs", new Join().withTumblingWindow(Count.of(2))).shuffleGrouping("count");
    builder.setBolt("again", () => new WordCount()).globalGrouping("pairs");
    builder.setBolt("seen", seen.bolt).shuffleGrouping("again").shuffleGrouping("lines");
    const report = await cluster.complete(builder.createTopology(), { "topology.workers": 3 });
    assert.deepEqual(cluster.errors, []);
    assert.deepEqual({ ...(report.results.count as object) }, { a: 2, b: 1, c: 1, d: 1 });
    // The five words fill three windows of up to two words, and the three lines arrive individually.
    assert.equal(seen.values.length, 3 + 3);
    assert.equal(report.components.lines?.acked, 3);
  });

  it("fails on unanchored tuples, without ackers, or with an unknown state provider", async () => {
    const run = async (conf: Conf) => {
      const builder = new TopologyBuilder();
      builder.setSpout("numbers", listSpout(numberTuples(1), new ListRecord()));
      const loose = bolt({
        declares: ["word"],
        execute: (tuple, out) => {
          out.emit(["lost"]);
          out.ack(tuple);
        },
      });
      builder.setBolt("loose", loose).shuffleGrouping("numbers");
      builder.setBolt("count", () => new WordCount()).shuffleGrouping("loose");
      await new VirtualCluster().complete(builder.createTopology(), conf);
    };
    await assert.rejects(run({}), withCode("SL-STATEFUL-ANCHOR"));
    await assert.rejects(run({ "topology.acker.executors": 0 }), withCode("SL-STATEFUL-ACKERS"));
    await assert.rejects(run({ "topology.state.provider": "hbase" }), withCode("SL-STATEFUL-PROVIDER"));
  });

  it("still commits and acks pending tuples after the topology is deactivated", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout("words", listSpout(words, record, { fields: ["word"] }));
    builder.setBolt("count", () => new WordCount()).shuffleGrouping("words");
    const running = await cluster.submit(builder.createTopology());
    await cluster.runUntil(() => record.emits.length === words.length, "all are emitted");
    running.deactivate();
    await cluster.runUntil(() => record.acks.length === words.length, "all are acked", 5000);
    await cluster.finish(running.kill(), "the end");
    assert.deepEqual([record.fails, cluster.errors], [[], []]);
  });

  it("cannot be on a cycle", () => {
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(1), new ListRecord()));
    builder
      .setBolt("count", () => new WordCount())
      .shuffleGrouping("numbers")
      .shuffleGrouping("again");
    builder.setBolt("again", () => new WordCount()).shuffleGrouping("count");
    assert.throws(() => builder.createTopology(), withCode("SL-STATEFUL-CYCLE"));
  });

  it("restores the state of an earlier run", async () => {
    const cluster = new VirtualCluster();
    const conf = { "topology.state.provider": "sqlite", "topology.state.provider.config": "sqlite:/data/counts.db" };
    for (const a of [3, 6]) {
      const builder = new TopologyBuilder();
      builder.setSpout("words", listSpout(words, new ListRecord(), { fields: ["word"] }));
      builder.setBolt("count", () => new WordCount()).shuffleGrouping("words");
      const report = await cluster.complete(builder.createTopology(), conf);
      assert.equal((report.results.count as Record<string, number>).a, a);
    }
  });
});

/** Sums up the values of its windows. */
class WindowSum extends BaseStatefulWindowedBolt<Counts> {
  private counts!: Counts;
  private collector!: OutputCollector;

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    context.publish("sum", () => this.counts.get("sum", 0));
  }

  override initState(counts: Counts): void {
    this.counts = counts;
  }

  override execute(window: TupleWindow): void {
    const sum = window.get().reduce((total, tuple) => total + tuple.getNumber(0), this.counts.get("sum", 0));
    this.counts.put("sum", sum);
    this.collector.emit([sum]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["sum"]);
  }
}

describe("a stateful bolt with windows", () => {
  it("keeps its state across windows, including the partial window at the end of a run", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const seen = new Seen();
    const builder = new TopologyBuilder();
    builder.setSpout("numbers", listSpout(numberTuples(7), record));
    const windowed = new WindowSum().withTumblingWindow(Count.of(3));
    const sums = builder.setBolt("sums", windowed).shuffleGrouping("numbers");
    builder.setBolt("seen", seen.bolt).fieldsGrouping(sums, ["sum"]);
    const report = await cluster.complete(builder.createTopology());
    assert.deepEqual([report.results.sum, seen.values], [28, [6, 21, 28]]);
    assert.deepEqual([record.acks.length, record.fails.length], [7, 0]);
  });
});
