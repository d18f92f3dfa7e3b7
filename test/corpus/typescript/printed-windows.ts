/** Each task prints the windows of its own customers. */
// check: holds at-least-once
import { Duration } from "storm-lab";
import { defineTopology, OrderSpout, PrintDearest } from "./parts.ts";

export default defineTopology((builder) => {
  const dearest = new PrintDearest().withTumblingWindow(Duration.seconds(5));
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("dearest", dearest, 2).fieldsGrouping("orders", ["customer"]);
});
