/** Keeps each customer's largest order in a saved state. A replay cannot change a maximum. */
// check: holds exactly-once
import {
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { defineTopology, OrderSpout, readOrder, withCheckpoints } from "./parts.ts";

class Largest extends BaseStatefulBolt<KeyValueState<string, number>> {
  #collector!: OutputCollector;
  #state!: KeyValueState<string, number>;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override initState(state: KeyValueState<string, number>): void {
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    const { customer, amount } = readOrder(tuple);
    this.#state.put(customer, Math.max(amount, this.#state.get(customer, 0)));
    this.#collector.ack(tuple);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("largest", new Largest(), 2).fieldsGrouping("orders", ["customer"]);
}, withCheckpoints);
