/** Chooses the receiving task itself, by a direct grouping. */
// check: holds at-least-once
import {
  BaseBasicBolt,
  type BasicOutputCollector,
  type Conf,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

class Route extends BaseBasicBolt {
  #tasks: readonly number[] = [];

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(true, ["id"]);
  }

  override prepare(_conf: Conf, context: TopologyContext): void {
    this.#tasks = context.getComponentTasks("print");
  }

  execute(tuple: Tuple, collector: BasicOutputCollector): void {
    const { id, amount } = readOrder(tuple);
    collector.emitDirect(this.#tasks[amount % this.#tasks.length] ?? 0, [id]);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("route", new Route(), 2).shuffleGrouping("orders");
  builder.setBolt("print", print(), 3).directGrouping("route");
});
