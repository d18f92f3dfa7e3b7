/** These windows are so short that a timer closes them all, before the end of the run does. */
// check: holds at-least-once
import { Duration } from "storm-lab";
import { defineTopology, OrderSpout, PrintDearest } from "./parts.ts";

export default defineTopology((builder) => {
  const dearest = new PrintDearest().withTumblingWindow(Duration.seconds(1));
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("dearest", dearest, 2).fieldsGrouping("orders", ["customer"]);
});
