/** Prints a running total that is only in memory. */
// check: fails state-in-memory in sum
import { BaseBasicBolt, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, readOrder } from "./parts.ts";

class Sum extends BaseBasicBolt {
  #total = 0;

  execute(tuple: Tuple): void {
    this.#total += readOrder(tuple).amount;
    console.log(`revenue so far: ${this.#total}`);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("sum", new Sum()).globalGrouping("orders");
});
