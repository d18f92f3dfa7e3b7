/** The spout fills a variable of the module, and a bolt reads it. */
// check: fails shared-variable in price
import { createBolt, defineTopology, OrderSpout, orders, print, readOrder } from "./parts.ts";

const amounts = new Map<string, unknown>();

function* source() {
  for (const order of orders) {
    amounts.set(String(order[0]), order[3]);
    yield order;
  }
}

const price = () =>
  createBolt(["id", "amount"], () => (tuple, collector) => {
    const { id } = readOrder(tuple);
    collector.emit(tuple, [id, amounts.get(id) ?? 0]);
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source }));
  builder.setBolt("price", price()).shuffleGrouping("orders");
  builder.setBolt("print", print(), 1).shuffleGrouping("price");
});
