/**
 * The parts of the correct topologies in this folder.
 * `../mutants.ts` plants its mistakes by the forms that they all use.
 */
import {
  BaseRichBolt,
  BaseRichSpout,
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type Published,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";

const rowCount = 12;
const users = ["ada", "bo", "cy"];
const items = ["tea", "rice", "salt", "oil", "jam"];

/** The topology's only argument is the seed of its input. */
export function defineTask(wire: (builder: TopologyBuilder) => void) {
  return ([seed = "1"]: readonly string[]) => {
    const builder = new TopologyBuilder();
    builder.setSpout("rows", new RowSpout(Number(seed)), 1);
    wire(builder);
    return { name: "task", conf: { "topology.state.provider": "sqlite" }, topology: builder.createTopology() };
  };
}

export class RowSpout extends BaseRichSpout {
  private readonly rows: (string | number)[][];
  private waiting: number[] = [];
  private collector!: SpoutOutputCollector;

  constructor(seed: number) {
    super();
    let random = seed * 7919;
    const pick = <T>(choices: readonly T[]): T => {
      random = (random * 48271) % 2147483647;
      return choices[random % choices.length] as T;
    };
    this.rows = Array.from({ length: rowCount }, (_, at) => [
      `r${at}`,
      pick(users),
      `${pick(items)} ${pick(items)}`,
      pick([1, 2, 3, 40, 70, 90]),
    ]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "user", "items", "amount"]);
  }

  open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    this.waiting = [...this.rows.keys()];
  }

  nextTuple(): void {
    const index = this.waiting.shift();
    if (index === undefined) this.collector.exhausted();
    else this.collector.emit(this.rows[index] ?? [], index);
  }

  override fail(index: number): void {
    this.waiting.push(index);
  }
}

export abstract class Stateless extends BaseRichBolt {
  protected collector!: OutputCollector;
  protected readonly fields: readonly string[] = [];

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return this.fields.length === 0 ? undefined : declarer.declare(this.fields);
  }

  prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }
}

export abstract class Stateful<V> extends BaseStatefulBolt<KeyValueState<string, V>> {
  protected collector!: OutputCollector;
  protected state!: KeyValueState<string, V>;
  protected readonly fields: readonly string[] = [];

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return this.fields.length === 0 ? undefined : declarer.declare(this.fields);
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    if (this.fields.length === 0) context.publish("result", () => this.summarize([...(this.state ?? [])]));
  }

  override initState(state: KeyValueState<string, V>): void {
    this.state = state;
  }

  /** Returns what a last bolt publishes. */
  protected summarize(entries: (readonly [string, V])[]): Published {
    return new Map(entries) as Published;
  }
}

export class Print extends Stateless {
  execute(tuple: Tuple): void {
    console.log(tuple.getValues().join(" "));
    this.collector.ack(tuple);
  }
}

export class Split extends Stateless {
  protected override readonly fields = ["key", "amount", "id"];

  execute(tuple: Tuple): void {
    for (const [at, item] of tuple.getString(2).split(" ").entries())
      this.collector.emit(tuple, [item, 1, `${tuple.getString(0)}.${at}`]);
    this.collector.ack(tuple);
  }
}

/** Adds up the second value of each tuple by its first. */
export class Totals extends Stateful<number> {
  execute(tuple: Tuple): void {
    this.state.put(tuple.getString(0), this.state.get(tuple.getString(0), 0) + tuple.getNumber(1));
    this.collector.ack(tuple);
  }
}
