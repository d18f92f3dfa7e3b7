/** A program that submits. The spout reads a stream, sleeps, stamps its tuples, and has objects as message ids. */
// check: holds at-least-once
import { createReadStream } from "node:fs";
import { createInterface } from "node:readline";
import {
  BaseRichSpout,
  type Conf,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  StormSubmitter,
  TopologyBuilder,
  type TopologyContext,
} from "storm-lab";
import { ordersFile, print } from "./parts.ts";

class LineSpout extends BaseRichSpout {
  readonly #waiting: string[] = [];
  #collector!: SpoutOutputCollector;

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line", "time"]);
  }

  open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#collector = collector;
    createInterface({ input: createReadStream(ordersFile) }).on("line", (line) => this.#waiting.push(line));
  }

  async nextTuple(): Promise<void> {
    await new Promise((resolve) => setTimeout(resolve, 100));
    const line = this.#waiting.shift();
    if (line !== undefined) this.#collector.emit([line, Date.now()], { line });
  }

  override fail({ line }: { line: string }): void {
    this.#waiting.push(line);
  }
}

const builder = new TopologyBuilder();
builder.setSpout("lines", new LineSpout());
builder.setBolt("print", print, 2).shuffleGrouping("lines");
await StormSubmitter.submitTopology("orders", {}, builder.createTopology());
