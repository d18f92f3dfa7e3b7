/** The source of each of the two streams. 两个流的数据源。 */
import { readFileSync } from "node:fs";
import {
  BaseRichSpout,
  type Conf,
  decodeText,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type TopologyContext,
} from "storm-lab";

type Kind = "ride" | "fare";

/**
 * Emits the lines of one kind: a ride as `ride, driver`, or a fare as `ride, cents`.
 * A line that fails is emitted again.
 * 只发出一种行：行程是 `ride, driver`，车费是 `ride, cents`。失败的行会重发。
 */
export class TaxiSpout extends BaseRichSpout {
  private readonly file: string;
  private readonly kind: Kind;
  private collector!: SpoutOutputCollector;
  private lines: readonly string[] = [];
  private next = 0;
  private readonly waiting: number[] = [];

  constructor(file: string, kind: Kind) {
    super();
    this.file = file;
    this.kind = kind;
  }
  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    const lines = decodeText(readFileSync(this.file), this.file).split(/\r?\n/);
    this.lines = lines.filter((line) => line.startsWith(`${this.kind},`));
  }
  override nextTuple(): void {
    const index = this.next < this.lines.length ? this.next++ : this.waiting.shift();
    if (index === undefined) {
      this.collector.exhausted();
      return;
    }
    const [, ride, value] = (this.lines[index] ?? "").split(",");
    this.collector.emit([ride, this.kind === "fare" ? Number(value) : value], index);
  }
  override fail(index: number): void {
    this.waiting.push(index);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["ride", this.kind === "fare" ? "cents" : "driver"]);
  }
}
