/**
 * Anchors each sum only to the new tuples of a window by time. A window without new tuples gives a sum without anchors.
 */
// check: fails unanchored-emit in sum
import {
  BaseWindowedBolt,
  type Conf,
  Duration,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type TupleWindow,
} from "storm-lab";
import { defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

class Sum extends BaseWindowedBolt {
  #collector!: OutputCollector;

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["sum"]);
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  execute(window: TupleWindow): void {
    const sum = window.get().reduce((total, tuple) => total + readOrder(tuple).amount, 0);
    this.#collector.emit(window.getNew(), [sum]);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("sum", new Sum().withWindow(Duration.seconds(6), Duration.seconds(2))).shuffleGrouping("orders");
  builder.setBolt("print", print()).shuffleGrouping("sum");
});
