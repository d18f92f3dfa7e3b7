/** Mistakes the id of a failed order for its index, and so replays the next one. */
// check: fails replay-changed in orders
import type { Conf, SpoutOutputCollector, TopologyContext } from "storm-lab";
import { defineTopology, OrderSpout, orders, print } from "./parts.ts";

class ResendingSpout extends OrderSpout {
  #collector!: SpoutOutputCollector;

  override open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    super.open(conf, context, collector);
    this.#collector = collector;
  }

  override fail(id: unknown): void {
    this.#collector.emit(orders[Number(id) % orders.length] ?? [], id);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new ResendingSpout());
  builder.setBolt("print", print()).shuffleGrouping("orders");
});
