/** The spout repeats three products for ever, and ignores `fail`. */
// check: fails no-replay in orders
import { scheduler } from "node:timers/promises";
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
} from "storm-lab";
import { defineTopology, print } from "./parts.ts";

const products = ["tea", "rice", "salt"];

class CycleSpout extends BaseRichSpout {
  #collector!: SpoutOutputCollector;
  #next = 0;

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["product"]);
  }

  open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#collector = collector;
  }

  async nextTuple(): Promise<void> {
    await scheduler.wait(500);
    this.#collector.emit([products[this.#next % products.length]], this.#next++);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new CycleSpout());
  builder.setBolt("print", print(), 2).shuffleGrouping("orders");
});
