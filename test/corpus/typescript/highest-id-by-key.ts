/** Takes each id below a customer's highest one for a duplicate. Only the replays that were overtaken are lost. */
// check: unknown
import type { KeyValueState, Tuple } from "storm-lab";
import { defineTopology, OrderSpout, orders, readOrder, UniqueTotals, withCheckpoints } from "./parts.ts";

class AscendingTotals extends UniqueTotals {
  #state!: KeyValueState<string, number>;
  #ack!: (tuple: Tuple) => void;

  override prepare(...args: Parameters<UniqueTotals["prepare"]>): void {
    super.prepare(...args);
    this.#ack = (tuple) => args[2].ack(tuple);
  }

  override initState(state: KeyValueState<string, number>): void {
    super.initState(state);
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    const { id, customer } = readOrder(tuple);
    const highest = this.#state.get(`#${customer}`, 0);
    this.#state.put(`#${customer}`, Math.max(highest, Number(id)));
    if (Number(id) > highest) super.execute(tuple);
    else this.#ack(tuple);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 8).values() }));
  builder.setBolt("totals", () => new AscendingTotals({ remembersIds: false })).globalGrouping("orders");
}, withCheckpoints);
