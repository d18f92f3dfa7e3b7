/**
 * Takes each id below the highest one for a duplicate. So its result depends on the order, and no replay has an effect.
 */
// check: fails replay-ignored in totals
import type { Tuple } from "storm-lab";
import { defineTopology, OrderSpout, orders, readOrder, UniqueTotals, withCheckpoints } from "./parts.ts";

class AscendingTotals extends UniqueTotals {
  #highest = 0;
  #ack!: (tuple: Tuple) => void;

  override prepare(...args: Parameters<UniqueTotals["prepare"]>): void {
    super.prepare(...args);
    this.#ack = (tuple) => args[2].ack(tuple);
  }

  override execute(tuple: Tuple): void {
    const id = Number(readOrder(tuple).id);
    if (id > this.#highest) super.execute(tuple);
    else this.#ack(tuple);
    this.#highest = Math.max(this.#highest, id);
  }
}

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout({ source: () => orders.slice(0, 30).values() }));
  builder.setBolt("totals", () => new AscendingTotals()).globalGrouping("orders");
}, withCheckpoints);
