/** Counts the orders that cost more than the customer's previous one. A late replay may rightly change no count. */
// check: holds at-least-once
import {
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { defineTopology, OrderSpout, orders, readOrder, withCheckpoints } from "./parts.ts";

class Rises extends BaseStatefulBolt<KeyValueState<string, number>> {
  #collector!: OutputCollector;
  #state: KeyValueState<string, number> | null = null;

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
    context.publish("rises", () => new Map([...(this.#state ?? [])].filter(([key]) => !key.startsWith("#"))));
  }

  override initState(state: KeyValueState<string, number>): void {
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    const { customer, amount } = readOrder(tuple);
    const state = this.#state;
    if (amount > (state?.get(`#${customer}`) ?? amount)) state?.put(customer, state.get(customer, 0) + 1);
    state?.put(`#${customer}`, amount);
    this.#collector.ack(tuple);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 12).values() }));
  builder.setBolt("rises", () => new Rises()).globalGrouping("orders");
}, withCheckpoints);
