/** Adds up each customer's orders in a file. The first argument is its path. */
import { readFileSync } from "node:fs";
import {
  BaseBasicBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  type Conf,
  decodeText,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

/** Emits the lines of the file of orders. A line that fails is emitted again. */
class OrderSpout extends BaseRichSpout {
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
    else this.collector.emit([this.lines[index]], index);
  }
  override fail(index: number): void {
    this.waiting.push(index);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["line"]);
  }
}

/** Splits a line into its fields. */
class ParseBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    const [order, customer, amount] = tuple.getString(0).split(",");
    collector.emit([order, customer, Number(amount)]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["order", "customer", "amount"]);
  }
}

/** Emits each customer's total so far. */
class SumBolt extends BaseBasicBolt {
  private readonly totals = new Map<string, number>();

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    const customer = tuple.getStringByField("customer");
    const amount = Number(tuple.getValueByField("amount"));
    const total = (this.totals.get(customer) ?? 0) + amount;
    this.totals.set(customer, total);
    collector.emit([customer, total]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["customer", "total"]);
  }
}

/** The last tuple that reaches this bolt for each customer is the result. */
class ReportBolt extends BaseBasicBolt {
  override execute(tuple: Tuple): void {
    console.log(...tuple.getValues());
  }
}

export default ([file = "inputs/monday.txt"]: readonly string[]): TopologyDefinition => {
  const builder = new TopologyBuilder();
  builder.setSpout("orders", new OrderSpout(file));
  builder.setBolt("parse", new ParseBolt(), 2).shuffleGrouping("orders");
  builder.setBolt("sum", new SumBolt(), 2).fieldsGrouping("parse", ["customer"]);
  builder.setBolt("report", new ReportBolt()).globalGrouping("sum");
  return { name: "order-totals", topology: builder.createTopology() };
};
