/** The exercise: two bolts wait for other servers. 独立练习：两个 bolt 都要等别的服务器。 */
import { readFileSync } from "node:fs";
import { scheduler } from "node:timers/promises";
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

export default function shop(): TopologyDefinition {
  const load = decodeText(readFileSync(new URL("./shop.txt", import.meta.url)), "shop.txt");
  const read = (name: string) => Number(load.split(name)[1]?.split("\n")[0]);

  const builder = new TopologyBuilder();
  builder.setSpout("orders", new OrderSpout(read("orders")));
  builder.setBolt("stock", new WaitingBolt(read("stock")), 2).shuffleGrouping("orders");
  builder.setBolt("pay", new WaitingBolt(read("pay")), 2).shuffleGrouping("stock");
  // Shuffle takes the tasks in turn, as in lab 3. shuffle 轮流发给各个 task，和实验 3 一样。
  const conf = { "topology.disable.loadaware.messaging": true };
  return { name: "shop", conf, topology: builder.createTopology() };
}

/** An order is only the time at which it came. 订单的内容只有它到来的时间。 */
class OrderSpout extends BaseRichSpout {
  private readonly perSecond: number;
  private collector!: SpoutOutputCollector;

  constructor(perSecond: number) {
    super();
    this.perSecond = perSecond;
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
  }

  override async nextTuple(): Promise<void> {
    await scheduler.wait(1000 / this.perSecond);
    this.collector.emit([performance.timeOrigin + performance.now()]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["cameMs"]);
  }
}

class WaitingBolt extends BaseBasicBolt {
  private readonly waitMs: number;
  private name = "";

  constructor(waitMs: number) {
    super();
    this.waitMs = waitMs;
  }

  override prepare(_conf: Conf, context: TopologyContext): void {
    this.name = context.thisComponentId;
  }

  override async execute(tuple: Tuple, collector: BasicOutputCollector): Promise<void> {
    await scheduler.wait(this.waitMs);
    const ageMs = performance.timeOrigin + performance.now() - tuple.getNumber(0);
    console.log(`${this.name}: the order is ${Math.round(ageMs)} ms old`);
    collector.emit(tuple.getValues());
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["cameMs"]);
  }
}
