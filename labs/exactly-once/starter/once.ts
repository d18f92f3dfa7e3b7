/**
 * Exactly once: lines come in batches with a number, and a state knows which batch it has.
 * 恰好一次：一批一批，每批有编号。
 */
import type { Conf, TopologyContext, TopologyDefinition } from "storm-lab";
import {
  type IPartitionedTridentSpout,
  type TransactionAttempt,
  type TridentCollector,
  type TridentFunction,
  TridentTopology,
  type TridentTuple,
} from "storm-lab/trident";
import { BadLuck } from "./bad-luck.ts";
import { Checkpoint, checkpointFile } from "./checkpoint.ts";
import { lineAt, lines, linesAtOnce, pauseMs, wordsPerLine } from "./text.ts";
import { countWords, createState } from "./word-count.ts";

/** Only the worker knows where its checkpoint is. 只有 worker 知道它的 checkpoint 在哪里。 */
const state = {
  guarantee: createState("").guarantee,
  makeState: (conf: Conf, context: TopologyContext) => createState(checkpointFile(context)).makeState(conf, context),
};

export default function once([run = "1"]: readonly string[]): TopologyDefinition {
  const topology = new TridentTopology();
  const text = topology.newStream<"line">(`lines-${run}`, new BatchSpout());
  countWords(text, state).each(["word", "count"], new Tell(Number(run)), []);
  const conf = { "topology.trident.batch.emit.interval.millis": pauseMs, "topology.message.timeout.secs": 5 };
  return { name: "once", conf, topology: topology.build() };
}

/** A batch is a hundred lines, the same in every replay. 每批一百行，重发时内容相同。 */
class BatchSpout implements IPartitionedTridentSpout<number> {
  readonly componentKind = "partitioned-trident-spout";
  private checkpoint!: Checkpoint;
  private sent = 0;

  open(_conf: Conf, context: TopologyContext): void {
    this.checkpoint = new Checkpoint(context);
    context.publish("sent", () => this.sent);
  }

  getOutputFields() {
    return ["line"];
  }

  getPartitions() {
    return ["the text"];
  }

  emitPartitionBatchNew(transaction: TransactionAttempt, collector: TridentCollector): number {
    this.emitPartitionBatch(transaction, collector);
    return this.sent;
  }

  emitPartitionBatch({ txid }: TransactionAttempt, collector: TridentCollector): void {
    // On another node the checkpoint is new, and the text begins again. 换了节点，checkpoint 是新的，文本从头开始。
    if (this.checkpoint.read("first batch") === 0) this.checkpoint.write("first batch", txid);
    const from = (txid - this.checkpoint.read("first batch")) * linesAtOnce;
    this.sent = Math.min(from + linesAtOnce, lines);
    for (let line = from + 1; line <= from + linesAtOnce && line <= lines; line++) collector.emit([lineAt(line)]);
  }
}

/** The state has changed. 状态已经改变。 */
class Tell implements TridentFunction {
  private readonly run: number;
  private badLuck!: BadLuck;
  private readonly counts = new Map<string, number>();

  constructor(run: number) {
    this.run = run;
  }

  prepare(_conf: Conf, context: TopologyContext): void {
    const checkpoint = new Checkpoint(context);
    this.badLuck = new BadLuck(checkpoint, this.run);
    context.publish("deaths", () => checkpoint.read("deaths"));
    context.publish("counted", () => this.sum());
  }

  execute(tuple: TridentTuple): void {
    this.counts.set(tuple.getString(0), tuple.getNumber(1));
    this.badLuck.strikes(this.sum() / wordsPerLine);
  }

  private sum(): number {
    return [...this.counts.values()].reduce((sum, count) => sum + count, 0);
  }
}
