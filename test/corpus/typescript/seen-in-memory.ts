/** Saves its totals, but not the ids that it has seen. A rollback takes back only the totals. */
// check: fails replay-ignored in totals
import {
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { createBolt, defineTopology, OrderSpout, readOrder, withCheckpoints } from "./parts.ts";

class Totals extends BaseStatefulBolt<KeyValueState<string, number>> {
  readonly #seen = new Set<string>();
  #collector!: OutputCollector;
  #state!: KeyValueState<string, number>;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override initState(state: KeyValueState<string, number>): void {
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    const { id, customer, amount } = readOrder(tuple);
    if (!this.#seen.has(id)) this.#state.put(customer, this.#state.get(customer, 0) + amount);
    this.#seen.add(id);
    this.#collector.ack(tuple);
  }
}

const pass = () =>
  createBolt(["id", "customer", "product", "amount"], () => (tuple, collector) => {
    collector.emit(tuple, tuple.getValues());
    collector.ack(tuple);
  });

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("pass", pass(), 2).shuffleGrouping("orders");
  builder.setBolt("totals", new Totals(), 2).fieldsGrouping("pass", ["customer"]);
}, withCheckpoints);
