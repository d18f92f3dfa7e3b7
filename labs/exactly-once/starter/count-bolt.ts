/** Counts words in the checkpoint, where they outlive the worker. 把词数记在 checkpoint 里，worker 崩溃了也还在。 */
import { BaseRichBolt, type Conf, type OutputCollector, type TopologyContext, type Tuple } from "storm-lab";
import { BadLuck } from "./bad-luck.ts";
import { Checkpoint } from "./checkpoint.ts";

export class CountBolt extends BaseRichBolt {
  private readonly run: number;
  private collector!: OutputCollector;
  private checkpoint!: Checkpoint;
  private badLuck!: BadLuck;

  constructor(run: number) {
    super();
    this.run = run;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    this.checkpoint = new Checkpoint(context);
    this.badLuck = new BadLuck(this.checkpoint, this.run);
    context.publish("counted", () => this.checkpoint.read("counted"));
  }

  override execute(tuple: Tuple): void {
    const words = tuple.getString(1).split(" ").length;
    this.checkpoint.write("counted", this.checkpoint.read("counted") + words);
    this.badLuck.strikes(tuple.getNumber(0));
    this.collector.ack(tuple);
  }
}
