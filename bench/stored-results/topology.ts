/** Writes to one hash in the cluster's Redis, as fast as Redis accepts the writes. */
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  RedisDataTypeDescription,
  RedisStoreBolt,
  type RedisStoreMapper,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";

const fields = 10_000;

class NumberSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private count = 0;

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    this.count++;
    this.collector.emit([this.count], this.count);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["number"]);
  }
}

class NumberMapper implements RedisStoreMapper {
  getDataTypeDescription() {
    return new RedisDataTypeDescription("HASH", "totals");
  }

  getKeyFromTuple(tuple: Tuple): string {
    return `field${tuple.getNumber(0) % fields}`;
  }

  getValueFromTuple(tuple: Tuple): string {
    return String(tuple.getNumber(0));
  }
}

export default function createTopology() {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", new NumberSpout());
  builder.setBolt("store", new RedisStoreBolt("redis://127.0.0.1:6379", new NumberMapper())).shuffleGrouping("numbers");
  return { name: "totals", conf: { "topology.max.spout.pending": 1000 }, topology: builder.createTopology() };
}
