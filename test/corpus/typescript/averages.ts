/** Keeps a sum and a count for each customer, behind a shuffle. */
// check: fails key-split in average, state-in-memory in average
import { BaseBasicBolt, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, readOrder } from "./parts.ts";

class Average extends BaseBasicBolt {
  private readonly customers = new Map<string, { sum: number; count: number }>();

  execute(tuple: Tuple): void {
    const { customer, amount } = readOrder(tuple);
    const { sum, count } = this.customers.get(customer) ?? { sum: 0, count: 0 };
    this.customers.set(customer, { sum: sum + amount, count: count + 1 });
    console.log(`${customer} ${((sum + amount) / (count + 1)).toFixed(2)}`);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("average", new Average(), 3).shuffleGrouping("orders");
});
