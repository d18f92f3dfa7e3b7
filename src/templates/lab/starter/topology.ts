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

/** Emits the lines of the file of orders. */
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
    else this.collector.emit([this.lines[index]]);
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

/** Should emit each customer's total so far. */
class SumBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    const customer = tuple.getStringByField("customer");
    const amount = Number(tuple.getValueByField("amount"));
    collector.emit([customer, amount]);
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
  builder.setBolt("sum", new SumBolt(), 2).shuffleGrouping("parse");
  builder.setBolt("report", new ReportBolt()).globalGrouping("sum");
  return { name: "order-totals", topology: builder.createTopology() };
};
