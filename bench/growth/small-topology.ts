/** A small topology that emits one acked number per second. The benchmark runs many copies of it. */
import {
  BaseRichBolt,
  BaseRichSpout,
  Config,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

class NumberSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private number = 0;
  private dueMs = 0;

  override open(_conf: unknown, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    if (performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + 1000;
    this.number++;
    this.collector.emit([this.number], this.number);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["number"]);
  }
}

class AckBolt extends BaseRichBolt {
  private collector!: OutputCollector;

  override prepare(_conf: unknown, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(tuple: Tuple): void {
    this.collector.ack(tuple);
  }
}

export default function small([name = "small"]: readonly string[]): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", () => new NumberSpout());
  builder.setBolt("acks", () => new AckBolt()).shuffleGrouping("numbers");
  const conf = new Config();
  conf.setNumWorkers(1);
  return { name, conf, topology: builder.createTopology() };
}
