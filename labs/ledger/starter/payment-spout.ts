/** The source of the ledger. 账本的数据源。 */
import { readFileSync } from "node:fs";
import {
  BaseRichSpout,
  type Conf,
  decodeText,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
} from "storm-lab";

/** Emits the lines of the file of payments. 逐行发出款项文件的内容。 */
export class PaymentSpout extends BaseRichSpout {
  private readonly file: string;
  private collector!: SpoutOutputCollector;
  private lines: readonly string[] = [];
  private next = 0;
  private readonly waiting: number[] = [];

  constructor(file: string) {
    super();
    this.file = file;
  }
  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.lines = decodeText(readFileSync(this.file), this.file).trimEnd().split(/\r?\n/);
  }
  override nextTuple(): void {
    const index = this.next < this.lines.length ? this.next++ : this.waiting.shift();
    if (index === undefined) this.collector.exhausted();
    else this.collector.emit([this.lines[index]]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line"]);
  }
}
