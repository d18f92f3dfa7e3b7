/** Two spouts feed one bolt. */
// check: holds exactly-once
import { defineTopology, OrderSpout, orders, UniqueTotals, withCheckpoints } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("shop", new OrderSpout({ source: () => orders.slice(0, 30).values() }));
  builder.setSpout("web", new OrderSpout({ source: () => orders.slice(30, 80).values() }));
  builder
    .setBolt("totals", new UniqueTotals(), 2)
    .fieldsGrouping("shop", ["customer"])
    .fieldsGrouping("web", ["customer"]);
}, withCheckpoints);
