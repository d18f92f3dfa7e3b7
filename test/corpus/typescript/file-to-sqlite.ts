/** Copies the lines of a file into a table, with storm-lab's own connectors. */
// check: holds at-least-once
import { FileSpout, SqliteInsertBolt } from "storm-lab";
import { defineTopology, ordersFile } from "./parts.ts";

export default defineTopology((builder) => {
  builder.setSpout("lines", new FileSpout(ordersFile));
  builder.setBolt("insert", new SqliteInsertBolt(`sqlite:${ordersFile}.db`), 2).shuffleGrouping("lines");
});
