/** Emits the prices and the sales of a file, on two streams. 把文件里的价格和销售记录分别发到两个 stream。 */
import { readFileSync } from "node:fs";
import {
  BaseRichSpout,
  type Conf,
  decodeText,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
} from "storm-lab";

export class MarketSpout extends BaseRichSpout {
  private readonly lines: readonly string[];
  private next = 0;
  private collector!: SpoutOutputCollector;

  constructor(file: string) {
    super();
    this.lines = decodeText(readFileSync(file), file).trim().split(/\r?\n/);
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    const words = this.lines[this.next++]?.split(" ");
    if (words === undefined) this.collector.exhausted();
    else if (words[0] === "price") this.collector.emit("prices", [words[1], Number(words[2])]);
    else this.collector.emit("sales", [words[1], words[2], Number(words[3])]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declareStream("prices", ["kind", "price"]);
    declarer.declareStream("sales", ["city", "kind", "count"]);
  }
}
