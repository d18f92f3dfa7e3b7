/**
 * Joins taxi rides with their fares, and adds up what each driver earns.
 * The first argument is the path of a file with both.
 * 把行程和车费 join 起来，累加每位司机的收入。第一个参数是输入文件的路径。
 */
import { Count, JoinBolt, TopologyBuilder, type TopologyDefinition } from "storm-lab";
import { EarningsBolt } from "./earnings-bolt.ts";
import { TaxiSpout } from "./taxi-spout.ts";

export default ([file = "inputs/morning.txt"]: readonly string[]): TopologyDefinition => {
  const join = new JoinBolt("rides", "ride")
    .join("fares", "ride", "rides")
    .select("ride, driver, cents")
    .withTumblingWindow(Count.of(10));
  const builder = new TopologyBuilder();
  builder.setSpout("rides", new TaxiSpout(file, "ride"));
  builder.setSpout("fares", new TaxiSpout(file, "fare"));
  builder.setBolt("join", join, 2).fieldsGrouping("rides", ["ride"]).fieldsGrouping("fares", ["ride"]);
  builder.setBolt("earnings", new EarningsBolt(), 2).fieldsGrouping("join", ["driver"]);
  return { name: "taxis", topology: builder.createTopology() };
};
