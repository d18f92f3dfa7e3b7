/**
 * A topology with a spout "numbers", a bolt "sink", and one typical mistake. The first argument selects the mistake,
 * and is also the topology's name.
 */
import { readFileSync } from "node:fs";
import * as storm from "storm-lab";

class Numbers extends storm.BaseRichSpout {
  collector!: storm.SpoutOutputCollector;
  next = 0;
  readonly count: number;

  constructor(count: number) {
    super();
    this.count = count;
  }

  override open(_conf: storm.Conf, _context: storm.TopologyContext, collector: storm.SpoutOutputCollector): void {
    this.collector = collector;
  }

  /** One tuple's time is far behind that of the others. */
  override nextTuple(): void {
    if (this.next < this.count) this.collector.emit([this.next, this.next === 300 ? 0 : this.next * 1000], this.next++);
  }

  override declareOutputFields(declarer: storm.OutputFieldsDeclarer) {
    return declarer.declare(["n", "time"]);
  }
}

class Sink extends storm.BaseRichBolt {
  collector!: storm.OutputCollector;
  readonly mistake: string;

  constructor(mistake: string) {
    super();
    this.mistake = mistake;
  }

  override prepare(_conf: storm.Conf, _context: storm.TopologyContext, collector: storm.OutputCollector): void {
    this.collector = collector;
    if (this.mistake === "once") collector.reportError(new Error("one bad line"));
    if (this.mistake === "no-file") readFileSync("/no/such/words.txt");
  }

  override execute(tuple: storm.Tuple): void {
    const number = tuple.getNumber(0);
    if (this.mistake === "throws") throw new Error("no such table");
    if (this.mistake === "fails" && number % 10 === 9) this.collector.fail(tuple);
    else if (this.mistake !== "no-ack") this.collector.ack(tuple);
  }
}

class Windows extends storm.BaseWindowedBolt {
  override execute(): void {}
}

export default ([mistake = "good"]: readonly string[]) => {
  const builder = new storm.TopologyBuilder();
  const windows = new Windows().withTumblingWindow(storm.Duration.seconds(1)).withTimestampField("time");
  const sink = mistake === "late" ? windows.withWatermarkInterval(storm.Duration.of(100)) : new Sink(mistake);
  // Two of the mistakes need an endless input.
  builder.setSpout("numbers", new Numbers(["no-ack", "late"].includes(mistake) ? Number.MAX_SAFE_INTEGER : 1000));
  builder.setBolt("sink", sink).shuffleGrouping("numbers");
  const conf = new storm.Config().setMaxSpoutPending(100).setMessageTimeoutSecs(mistake === "no-ack" ? 2 : 3600);
  return { name: mistake, conf, topology: builder.createTopology() };
};
