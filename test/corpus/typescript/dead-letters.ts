/** A basic bolt sends the orders that it refuses to a stream of their own. */
// check: holds at-least-once
import { BaseBasicBolt, type BasicOutputCollector, type OutputFieldsDeclarer, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

class Validate extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["id"]);
    declarer.declareStream("refused", ["id", "reason"]);
  }

  execute(tuple: Tuple, collector: BasicOutputCollector): void {
    const { id, amount } = readOrder(tuple);
    if (amount < 5) collector.emit("refused", [id, "too small"]);
    else collector.emit([id]);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("validate", new Validate(), 2).shuffleGrouping("orders");
  builder.setBolt("ship", print(), 2).shuffleGrouping("validate");
  builder.setBolt("complain", print()).shuffleGrouping("validate", "refused");
});
