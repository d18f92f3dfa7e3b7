/** A stateful bolt with a provider, which publishes nothing. */
// check: holds exactly-once
import { defineTopology, OrderSpout, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("totals", new UniqueTotals({ publishes: false }), 2).fieldsGrouping("orders", ["customer"]);
}, withCheckpoints);
