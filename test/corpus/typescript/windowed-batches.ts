/** A windowed bolt passes its orders on every two seconds. Storm anchors them to the whole window. */
// check: holds at-least-once
import {
  BaseWindowedBolt,
  type Conf,
  Duration,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type TupleWindow,
} from "storm-lab";
import { defineTopology, OrderSpout, orders, print, readOrder } from "./parts.ts";

class Batch extends BaseWindowedBolt {
  #collector!: OutputCollector;

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id"]);
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override execute(window: TupleWindow): void {
    for (const tuple of window.get()) this.#collector.emit([readOrder(tuple).id]);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 40).values() }));
  builder.setBolt("batch", new Batch().withTumblingWindow(Duration.seconds(2)), 2).shuffleGrouping("orders");
  builder.setBolt("print", print(), 2).shuffleGrouping("batch");
});
