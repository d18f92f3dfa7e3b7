/** A stateful bolt without a provider keeps its state in memory. */
// check: fails state-in-memory in totals
import { defineTopology, OrderSpout, UniqueTotals } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout(), 2);
  builder.setBolt("totals", new UniqueTotals(), 2).fieldsGrouping("orders", ["customer"]);
});
