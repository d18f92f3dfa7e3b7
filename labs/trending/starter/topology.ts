/**
 * Finds the tags that trend in each ten seconds of a match. The first argument is the path of a file of posts.
 * 找出比赛每十秒里的热门标签。第一个参数是帖子文件的路径。
 */
import { Duration, TopologyBuilder, type TopologyDefinition } from "storm-lab";
import { BoardBolt } from "./board-bolt.ts";
import { PostSpout } from "./post-spout.ts";
import { WindowBolt } from "./window-bolt.ts";

export default ([file = "inputs/final.txt"]: readonly string[]): TopologyDefinition => {
  const windowBolt = new WindowBolt().withTumblingWindow(Duration.seconds(10));
  const builder = new TopologyBuilder();
  builder.setSpout("posts", new PostSpout(file));
  builder.setBolt("window", windowBolt, 2).fieldsGrouping("posts", ["tag"]);
  builder.setBolt("board", new BoardBolt(), 2).fieldsGrouping("window", ["tag"]);
  return { name: "trending", topology: builder.createTopology() };
};
