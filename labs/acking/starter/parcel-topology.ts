/**
 * The topology around your PackBolt. Do not change it: the check reads what it prints.
 * A line of the file has an order, its status, and optionally how many times its parcel gets lost.
 * At an empty line, the spout waits until all earlier orders are acked.
 *
 * 你的 PackBolt 所在的 topology。请不要修改：检查要读它打印的内容。
 * 文件的每一行是订单和状态，后面还可以写它的包裹要丢失几次。遇到空行时，spout 会等到之前的订单都被 ack。
 */
import { readFileSync } from "node:fs";
import {
  BaseRichBolt,
  BaseRichSpout,
  type Conf,
  Config,
  decodeText,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import { PackBolt } from "./pack-bolt.ts";

const timeoutSecs = 10;
const attemptsMax = 10;

export default function parcels([file = "orders.txt"]: readonly string[]): TopologyDefinition {
  const lines = decodeText(readFileSync(file), file).trim().split(/\r?\n/);
  const builder = new TopologyBuilder();
  builder.setSpout("orders", new OrderFileSpout(lines));
  builder.setBolt("pack", new PackBolt()).shuffleGrouping("orders");
  builder.setBolt("ship", new ShipBolt(lines)).shuffleGrouping("pack");
  const conf = new Config().setMessageTimeoutSecs(timeoutSecs);
  return { name: "parcels", conf, topology: builder.createTopology() };
}

/** The message id of an order. 订单的消息 id。 */
interface Attempt {
  readonly values: string[];
  readonly number: number;
  readonly sentMs: number;
}

/** Replays failed orders. 重发失败的订单。 */
class OrderFileSpout extends BaseRichSpout {
  private readonly lines: string[];
  private collector!: SpoutOutputCollector;
  private next = 0;
  private pending = 0;

  constructor(lines: readonly string[]) {
    super();
    this.lines = [...lines];
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override nextTuple(): void {
    if (this.lines[this.next] === "" && this.pending === 0) this.next++;
    if (this.lines[this.next] === "") return;
    const line = this.lines[this.next++];
    if (line === undefined) this.collector.exhausted();
    else this.send(line.split(" ").slice(0, 2), 1);
  }

  override ack({ values }: Attempt): void {
    this.pending--;
    console.log(`order ${values[0]}: acked`);
  }

  /** A real spout would never give up. This one does, so that each run ends. 为了让每次运行都能结束，它有时会放弃。 */
  override fail({ values, number, sentMs }: Attempt): void {
    this.pending--;
    const isLate = performance.now() - sentMs > (timeoutSecs * 1000) / 2;
    if (isLate || number === attemptsMax) {
      console.log(`order ${values[0]}: ${isLate ? "timed out" : "given up"}`);
      this.lines.length = 0;
    } else {
      console.log(`order ${values[0]}: failed`);
      this.send(values, number + 1);
    }
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["order", "status"]);
  }

  private send(values: string[], number: number): void {
    this.pending++;
    this.collector.emit(values, { values, number, sentMs: performance.now() });
  }
}

/** Loses the parcels that the file tells it to. 按文件的要求丢掉包裹。 */
class ShipBolt extends BaseRichBolt {
  private collector!: OutputCollector;
  /** An order appears here once for each loss that is still to come. 订单还要丢几次，就在这里出现几次。 */
  private readonly losses: string[] = [];

  constructor(lines: readonly string[]) {
    super();
    for (const [order = "", , times = 0] of lines.map((line) => line.split(" ")))
      for (let loss = 0; loss < Number(times); loss++) this.losses.push(order);
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  override execute(tuple: Tuple): void {
    const orders = String(tuple.getValue(0)).split(" ");
    const loss = this.losses.findIndex((order) => orders.includes(order));
    const isLost = loss >= 0;
    if (isLost) this.losses.splice(loss, 1);
    console.log(`parcel ${isLost ? "lost" : "shipped"}: ${tuple.getValue(0)}`);
    if (isLost) this.collector.fail(tuple);
    else this.collector.ack(tuple);
  }
}
