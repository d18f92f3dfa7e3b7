/** A stateful bolt without a provider, which publishes nothing. */
// check: fails state-in-memory in totals
import { defineTopology, OrderSpout, UniqueTotals } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("totals", new UniqueTotals({ publishes: false }), 2).fieldsGrouping("orders", ["customer"]);
});
