/**
 * At least once: a line is marked as done when it is acked; until then it is replayed.
 * 至少一次：ack 之后才划掉，否则会重发。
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

export default function least([run = "1"]: readonly string[]): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new LeastSpout());
  builder.setBolt("count", new CountBolt(Number(run))).shuffleGrouping("lines");
  return { name: "least", topology: builder.createTopology() };
}

class LeastSpout extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private checkpoint!: Checkpoint;
  /** Sent, and not acked. 已发送，还没有 ack。 */
  private readonly waiting = new Set<number>();
  private dueMs = 0;

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.checkpoint = new Checkpoint(context);
    context.publish("sent", () => this.checkpoint.read("sent"));
  }

  override nextTuple(): void {
    const sent = this.checkpoint.read("sent");
    if (sent === lines || this.waiting.size > 0 || performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + pauseMs;
    for (let line = sent + 1; line <= sent + linesAtOnce; line++) this.send(line);
  }

  override ack(line: number): void {
    this.waiting.delete(line);
    if (this.waiting.size === 0) this.checkpoint.write("sent", this.checkpoint.read("sent") + linesAtOnce);
  }

  override fail(line: number): void {
    this.send(line);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["number", "line"]);
  }

  private send(line: number): void {
    this.waiting.add(line);
    this.collector.emit([line, lineAt(line)], line);
  }
}
