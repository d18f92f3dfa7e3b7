/**
 * An endless word count and a DRPC function. The bolt fails the word `bad`, and never acks the word `lost`, which slows
 * the spout down.
 */
import {
  BaseBasicBolt,
  BaseRichBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  type Conf,
  Config,
  type Counter,
  DRPCSpout,
  type OutputCollector,
  type OutputFieldsDeclarer,
  ReturnResults,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

const lines = ["the cow jumped", "too bad", "all lost"];

class LineSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private emitted = 0;

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    this.collector.emit([lines[this.emitted % lines.length]], this.emitted++);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line"]);
  }
}

class SplitBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

class CountBolt extends BaseRichBolt {
  private collector!: OutputCollector;
  private seen!: Counter;

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    this.seen = context.registerCounter("words.seen");
  }

  override execute(tuple: Tuple): void {
    this.seen.increment();
    if (tuple.getString(0) === "bad") this.collector.fail(tuple);
    else if (tuple.getString(0) !== "lost") this.collector.ack(tuple);
  }
}

export default function watched(): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("spout", () => new LineSpout());
  builder.setBolt("split", () => new SplitBolt()).shuffleGrouping("spout");
  builder.setBolt("count", () => new CountBolt(), 2).allGrouping("split");
  builder.setSpout("calls", () => new DRPCSpout("echo"));
  builder.setBolt("return", () => new ReturnResults()).shuffleGrouping("calls");
  const conf = new Config().setNumWorkers(2).setMessageTimeoutSecs(5).setMaxSpoutPending(10);
  return { name: "watched", conf, topology: builder.createTopology() };
}
