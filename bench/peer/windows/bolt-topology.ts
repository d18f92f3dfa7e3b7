/**
 * Counts events by key in one of Storm's windowed bolts, with acks. The arguments are the number of events and of keys.
 */
import {
  BaseBasicBolt,
  BaseRichSpout,
  BaseWindowedBolt,
  type Conf,
  Duration,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  type TupleWindow,
} from "storm-lab";
import { createAdEvent, lagMs } from "./events.ts";

class Views extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private next = 0;
  private readonly events: number;
  private readonly keys: number;

  constructor(events: number, keys: number) {
    super();
    this.events = events;
    this.keys = keys;
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    const index = this.next;
    if (index === this.events) this.collector.exhausted();
    else this.collector.emit([index % this.keys, createAdEvent(index)[5]], this.next++);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["key", "time"]);
  }
}

class CountViews extends BaseWindowedBolt {
  private collector!: OutputCollector;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(window: TupleWindow): void {
    const counts = new Map<number, number>();
    for (const view of window.get()) counts.set(view.getNumber(0), (counts.get(view.getNumber(0)) ?? 0) + 1);
    for (const count of counts.values()) this.collector.emit([count]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["count"]);
  }
}

class Total extends BaseBasicBolt {
  private views = 0;

  override prepare(_conf: Conf, context: TopologyContext): void {
    context.publish("views", () => this.views);
  }

  override execute(tuple: Tuple): void {
    this.views += tuple.getNumber(0);
  }
}

export default ([events, keys]: readonly string[]) => {
  const builder = new TopologyBuilder();
  const count = new CountViews()
    .withTumblingWindow(Duration.seconds(1))
    .withTimestampField("time")
    .withLag(Duration.of(lagMs));
  builder.setSpout("views", new Views(Number(events), Number(keys)));
  builder.setBolt("count", count.withWatermarkInterval(Duration.of(50))).shuffleGrouping("views");
  builder.setBolt("total", new Total()).shuffleGrouping("count");
  // Otherwise the spout would run ahead of the windows, and the memory would depend on the machine's speed.
  return { name: "views", conf: { "topology.max.spout.pending": 200_000 }, topology: builder.createTopology() };
};
