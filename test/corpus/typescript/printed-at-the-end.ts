/** Counts after a shuffle, in a private field, and prints the counts in `cleanup`. */
// check: fails key-split in count, state-in-memory in count
import { BaseBasicBolt, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, readOrder } from "./parts.ts";

class Count extends BaseBasicBolt {
  readonly #counts = new Map<string, number>();

  execute(tuple: Tuple): void {
    const { customer } = readOrder(tuple);
    this.#counts.set(customer, (this.#counts.get(customer) ?? 0) + 1);
  }

  override cleanup(): void {
    console.log(this.#counts);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("count", new Count(), 2).shuffleGrouping("orders");
});
