/**
 * Puts each customer's orders only when the customer is new, and publishes nothing.
 * So a kill removes entries, but does not lower any number.
 */
// check: fails state-not-put in index
import { BaseStatefulBolt, type Conf, type KeyValueState, type OutputCollector, type Tuple } from "storm-lab";
import { defineTopology, OrderSpout, orders, readOrder, withCheckpoints } from "./parts.ts";

type State = KeyValueState<string, Record<string, number>>;

class Index extends BaseStatefulBolt<State> {
  #collector!: OutputCollector;
  #state!: State;

  override prepare(_conf: Conf, _context: unknown, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override initState(state: State): void {
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    const { id, customer } = readOrder(tuple);
    if (this.#state.get(customer) === undefined) this.#state.put(customer, {});
    const counts = this.#state.get(customer, {});
    // One count changes, so the state has totals.
    const key = id === "1" || id === "2" ? "first" : id;
    counts[key] = (counts[key] ?? 0) + 1;
    this.#collector.ack(tuple);
  }
}

export default defineTopology((builder) => {
  const source = () =>
    orders
      .slice(0, 20)
      .map(([id = "", , ...rest]) => [id, "ada", ...rest])
      .values();
  builder.setSpout("orders", new OrderSpout({ source }));
  builder.setBolt("index", () => new Index()).globalGrouping("orders");
}, withCheckpoints);
