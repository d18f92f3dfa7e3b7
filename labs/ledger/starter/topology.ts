/**
 * Keeps the balance of each shop. The first argument is the path of a file of payments.
 * 记录每家商店的余额。第一个参数是款项文件的路径。
 */
import { TopologyBuilder, type TopologyDefinition } from "storm-lab";
import { LedgerBolt } from "./ledger-bolt.ts";
import { ParseBolt } from "./parse-bolt.ts";
import { PaymentSpout } from "./payment-spout.ts";

export default ([file = "inputs/market.txt"]: readonly string[]): TopologyDefinition => {
  const builder = new TopologyBuilder();
  builder.setSpout("payments", new PaymentSpout(file));
  builder.setBolt("parse", new ParseBolt(), 2).shuffleGrouping("payments");
  builder.setBolt("ledger", new LedgerBolt(), 2).shuffleGrouping("parse");
  return { name: "ledger", topology: builder.createTopology() };
};
