/** Prints two maxima for one customer and window. */
// check: fails key-split in dearest
import { Duration } from "storm-lab";
import { defineTopology, OrderSpout, PrintDearest } from "./parts.ts";

export default defineTopology((builder) => {
  const dearest = new PrintDearest().withTumblingWindow(Duration.seconds(5));
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("dearest", dearest, 2).fieldsGrouping("orders", ["product"]);
});
