/** Counts after a shuffle and merges the parts, which is right in parallel. */
// check: fails state-in-memory in parts, state-in-memory in merge
import { BaseBasicBolt, type Tuple } from "storm-lab";
import { createBolt, defineTopology, OrderSpout, readOrder } from "./parts.ts";

const parts = () =>
  createBolt(["customer", "task", "count"], ({ thisTaskId }) => {
    const counts = new Map<string, number>();
    return (tuple, collector) => {
      const { customer } = readOrder(tuple);
      counts.set(customer, (counts.get(customer) ?? 0) + 1);
      collector.emit(tuple, [customer, thisTaskId, counts.get(customer)]);
      collector.ack(tuple);
    };
  });

class Merge extends BaseBasicBolt {
  private readonly parts = new Map<string, number>();
  private readonly totals = new Map<string, number>();

  execute(tuple: Tuple): void {
    const customer = tuple.getString(0);
    const count = tuple.getNumber(2);
    const part = `${customer} ${tuple.getNumber(1)}`;
    this.totals.set(customer, (this.totals.get(customer) ?? 0) + count - (this.parts.get(part) ?? 0));
    this.parts.set(part, count);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("parts", parts(), 3).shuffleGrouping("orders");
  builder.setBolt("merge", new Merge(), 2).fieldsGrouping("parts", ["customer"]);
});
