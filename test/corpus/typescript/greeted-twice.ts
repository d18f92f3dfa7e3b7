/**
 * Greets each customer once, but is grouped by product. The bolt before it adds a UUID, and has no part in the mistake.
 */
// check: fails key-split in greet
import { randomUUID } from "node:crypto";
import { BaseStatefulBolt, type Conf, type KeyValueState, type OutputCollector, type Tuple } from "storm-lab";
import { createBolt, defineTopology, OrderSpout, orders, withCheckpoints } from "./parts.ts";

const stamp = () =>
  createBolt(["trace", "customer", "product"], () => (tuple, collector) => {
    collector.emit(tuple, [randomUUID(), tuple.getValue(1), tuple.getValue(2)]);
    collector.ack(tuple);
  });

class Greet extends BaseStatefulBolt<KeyValueState<string, boolean>> {
  #collector!: OutputCollector;
  #state!: KeyValueState<string, boolean>;

  override prepare(_conf: Conf, _context: unknown, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override initState(state: KeyValueState<string, boolean>): void {
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    if (!this.#state.get(tuple.getString(1), false)) console.log(`welcome, ${tuple.getString(1)}`);
    this.#state.put(tuple.getString(1), true);
    this.#collector.ack(tuple);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 30).values() }));
  builder.setBolt("stamp", stamp(), 2).shuffleGrouping("orders");
  builder.setBolt("greet", () => new Greet(), 3).fieldsGrouping("stamp", ["product"]);
}, withCheckpoints);
