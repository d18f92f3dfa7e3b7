/** Word counts from the topic "lines". The first argument chooses one, and the second is the address of Kafka. */
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type Conf,
  KafkaBolt,
  KafkaSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  RedisDataTypeDescription,
  RedisStoreBolt,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { Count, DatabaseMapStateFactory, KafkaTridentSpoutOpaque, TridentTopology } from "storm-lab/trident";

/** Nothing listens on this port, so a write to the real address would fail. */
const redis = "redis://127.0.0.1:1/0";

class Split extends BaseBasicBolt {
  execute(tuple: Tuple, collector: BasicOutputCollector) {
    for (const word of tuple.getStringByField("value").split(" ")) collector.emit([word]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

class CountInMemory extends BaseBasicBolt {
  counts = new Map<string, number>();
  execute(tuple: Tuple, collector: BasicOutputCollector) {
    const word = tuple.getString(0);
    this.counts.set(word, (this.counts.get(word) ?? 0) + 1);
    collector.emit([word, this.counts.get(word)]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "count"]);
  }
}

class CountInState extends BaseStatefulBolt<KeyValueState<string, number>> {
  collector!: OutputCollector;
  counts!: KeyValueState<string, number>;
  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector) {
    this.collector = collector;
  }
  initState(counts: KeyValueState<string, number>) {
    this.counts = counts;
  }
  execute(tuple: Tuple) {
    const word = tuple.getString(0);
    const count = this.counts.get(word, 0) + 1;
    this.counts.put(word, count);
    this.collector.emit(tuple, [word, count]);
    this.collector.ack(tuple);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word", "count"]);
  }
}

const mapper = {
  getDataTypeDescription: () => new RedisDataTypeDescription("HASH", "counts"),
  getKeyFromTuple: (tuple: Tuple) => tuple.getString(0),
  getValueFromTuple: (tuple: Tuple) => String(tuple.getValue(1)),
};

export default ([kind = "", bootstrapServers = "127.0.0.1:1"]: readonly string[]) => {
  const source = { bootstrapServers, topics: ["lines"], firstPollOffsetStrategy: "UNCOMMITTED_LATEST" } as const;
  const spout = new KafkaSpout({ ...source, groupId: "words" });
  if (kind.startsWith("trident")) {
    const topology = new TridentTopology();
    topology
      .newStream("lines", kind === "trident-opaque" ? new KafkaTridentSpoutOpaque(source) : spout)
      .flatMap(
        (tuple) =>
          tuple
            .getStringByField("value")
            .split(" ")
            .map((word) => [word]),
        ["word"],
      )
      .groupBy(["word"])
      .persistentAggregate(new DatabaseMapStateFactory(redis, "counts"), ["word"], new Count(), ["count"]);
    return { name: kind, topology: topology.build() };
  }
  const builder = new TopologyBuilder();
  builder.setSpout("lines", spout);
  builder.setBolt("split", new Split(), 2).shuffleGrouping("lines");
  if (kind === "to-kafka") {
    builder
      .setBolt("write", new KafkaBolt({ bootstrapServers, topic: "words", messageField: "word" }))
      .shuffleGrouping("split");
    return { name: kind, topology: builder.createTopology() };
  }
  builder
    .setBolt("count", kind === "memory" ? new CountInMemory() : new CountInState(), 2)
    .fieldsGrouping("split", ["word"]);
  builder.setBolt("store", new RedisStoreBolt(redis, mapper)).fieldsGrouping("count", ["word"]);
  const conf = { "topology.state.provider": "redis", "topology.state.provider.config": redis };
  return { name: kind, conf, topology: builder.createTopology() };
};
