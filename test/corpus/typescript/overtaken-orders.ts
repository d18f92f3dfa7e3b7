/**
 * A rule for two orders in a row, behind tasks that shuffle the orders of a customer.
 * It has its last amounts only in memory.
 */
// check: fails order-changed in lookup, state-in-memory in rise
import { setTimeout as sleep } from "node:timers/promises";
import { createBolt, defineTopology, OrderSpout, orders, print, readOrder } from "./parts.ts";

const lookUp = () =>
  createBolt(["id", "customer", "product", "amount"], () => async (tuple, collector) => {
    await sleep(5);
    collector.emit(tuple, tuple.getValues());
    collector.ack(tuple);
  });

const rise = () =>
  createBolt(["id"], () => {
    const last = new Map<string, number>();
    return (tuple, collector) => {
      const { id, customer, amount } = readOrder(tuple);
      if (amount > (last.get(customer) ?? amount)) collector.emit(tuple, [id]);
      last.set(customer, amount);
      collector.ack(tuple);
    };
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 60).values() }));
  builder.setBolt("lookup", lookUp(), 3).shuffleGrouping("orders");
  builder.setBolt("rise", rise(), 2).fieldsGrouping("lookup", ["customer"]);
  builder.setBolt("print", print()).shuffleGrouping("rise");
});
