/** Finds the tags that trend in each ten seconds of a match. The first argument is the path of a file of posts. */
import { Duration, TopologyBuilder, type TopologyDefinition } from "storm-lab";
import { BoardBolt } from "./board-bolt.ts";
import { LateBolt } from "./late-bolt.ts";
import { PostSpout } from "./post-spout.ts";
import { WindowBolt } from "./window-bolt.ts";

export default ([file = "inputs/final.txt"]: readonly string[]): TopologyDefinition => {
  const windowBolt = new WindowBolt()
    .withTumblingWindow(Duration.seconds(10))
    .withTimestampField("time")
    .withLag(Duration.seconds(2))
    .withLateTupleStream("late");
  const builder = new TopologyBuilder();
  builder.setSpout("posts", new PostSpout(file));
  builder.setBolt("window", windowBolt, 2).fieldsGrouping("posts", ["tag"]);
  builder.setBolt("late", new LateBolt(), 2).shuffleGrouping("window", "late");
  builder.setBolt("board", new BoardBolt(), 2).fieldsGrouping("window", ["tag"]).fieldsGrouping("late", ["tag"]);
  return { name: "trending", topology: builder.createTopology() };
};
