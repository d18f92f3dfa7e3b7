/** Prints each window's most expensive purchase. Replays miss their window, which rarely changes that maximum. */
// check: fails late-replay in dearest
import { Duration } from "storm-lab";
import { defineTopology, OrderSpout, orders, PrintDearest } from "./parts.ts";

/** The time of an order takes the place of its product. */
const source = () => orders.map((order, at) => order.with(2, 1000 + 100 * at)).values();

export default defineTopology((builder) => {
  const dearest = new PrintDearest().withTumblingWindow(Duration.seconds(5)).withTimestampField("product");
  builder.setSpout("orders", new OrderSpout({ source }));
  builder.setBolt("dearest", dearest, 2).fieldsGrouping("orders", ["customer"]);
});
