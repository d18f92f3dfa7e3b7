/**
 * At most once: a line is marked as done before it is sent, and is never tracked.
 * 至多一次：先划掉，再发送，不问结果。
 */
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
} from "storm-lab";
import { Checkpoint } from "./checkpoint.ts";
import { CountBolt } from "./count-bolt.ts";
import { lineAt, lines, linesAtOnce, pauseMs } from "./text.ts";

export default function most([run = "1"]: readonly string[]): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new MostSpout());
  builder.setBolt("count", new CountBolt(Number(run))).shuffleGrouping("lines");
  return { name: "most", topology: builder.createTopology() };
}

class MostSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private checkpoint!: Checkpoint;
  private dueMs = 0;

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.checkpoint = new Checkpoint(context);
    context.publish("sent", () => this.checkpoint.read("sent"));
  }

  override nextTuple(): void {
    const sent = this.checkpoint.read("sent");
    if (sent === lines || performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + pauseMs;
    this.checkpoint.write("sent", sent + linesAtOnce);
    for (let line = sent + 1; line <= sent + linesAtOnce; line++) this.collector.emit([line, lineAt(line)]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["number", "line"]);
  }
}
