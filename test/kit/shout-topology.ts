/**
 * Serves the DRPC function `shout` on both engines. With the argument `own-grouping` it uses a grouping that Apache
 * Storm cannot run.
 */
import {
  BaseBasicBolt,
  type BasicOutputCollector,
  DRPCSpout,
  type OutputFieldsDeclarer,
  ReturnResults,
  ShellSpout,
  TopologyBuilder,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

class Shout extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    collector.emit([`${tuple.getString(0).toUpperCase()}!`, tuple.getValue(1)]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["result", "return-info"]);
  }
}

class Program extends ShellSpout {
  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["args", "return-info"]);
  }
}

export default ([grouping]: readonly string[]): TopologyDefinition => {
  const builder = new TopologyBuilder();
  builder.setSpout("calls", () => new DRPCSpout("shout"));
  const shout = builder.setBolt("shout", () => new Shout());
  shout.shuffleGrouping("calls");
  if (grouping === "own-grouping") {
    // This subprocess consumes its standard input, and never writes anything.
    builder.setSpout("program", () => new Program("grep", "^never$"));
    shout.customGrouping("program", { prepare: () => {}, chooseTasks: () => [] });
  }
  builder.setBolt("return", () => new ReturnResults()).shuffleGrouping("shout");
  return { name: "shout", conf: {}, topology: builder.createTopology() };
};
