/** One tuple of 200 goes to a further stream, without an anchor. */
// check: fails unanchored-emit in route
import {
  BaseRichBolt,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

class Route extends BaseRichBolt {
  #collector!: OutputCollector;

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["id"]);
    declarer.declareStream("alerts", ["id", "reason"]);
  }

  prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  execute(tuple: Tuple): void {
    const { id } = readOrder(tuple);
    this.#collector.emit(tuple, [id]);
    if (id === "117") this.#collector.emit("alerts", [id, "fraud"]);
    this.#collector.ack(tuple);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("route", new Route(), 2).shuffleGrouping("orders");
  builder.setBolt("print", print()).shuffleGrouping("route").shuffleGrouping("route", "alerts");
});
