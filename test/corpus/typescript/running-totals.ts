/** Emits totals that are only in a Map. */
// check: fails state-in-memory in totals
import { createBolt, defineTopology, OrderSpout, print, readOrder } from "./parts.ts";

const totals = () =>
  createBolt(["customer", "total"], () => {
    const sums = new Map<string, number>();

    return (tuple, collector) => {
      const { customer, amount } = readOrder(tuple);
      sums.set(customer, (sums.get(customer) ?? 0) + amount);
      collector.emit(tuple, [customer, sums.get(customer)]);
      collector.ack(tuple);
    };
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("totals", totals(), 2).fieldsGrouping("orders", ["customer"]);
  builder.setBolt("print", print(), 1).globalGrouping("totals");
});
