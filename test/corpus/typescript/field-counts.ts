/** Counts after a shuffle, in a field that nobody sees. */
// check: fails key-split in count, state-in-memory in count
import { BaseBasicBolt, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, readOrder } from "./parts.ts";

class Count extends BaseBasicBolt {
  private readonly counts: Record<string, number> = {};

  execute(tuple: Tuple): void {
    const { customer } = readOrder(tuple);
    this.counts[customer] = (this.counts[customer] ?? 0) + 1;
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("count", new Count(), 2).shuffleGrouping("orders");
});
