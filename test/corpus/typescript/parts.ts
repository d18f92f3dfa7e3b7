/** The parts of the topologies in this folder. Each of them is about the same 200 orders. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import {
  BaseRichBolt,
  BaseRichSpout,
  BaseStatefulBolt,
  BaseWindowedBolt,
  type Conf,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  type TupleWindow,
} from "storm-lab";

type Order = readonly (string | number)[];

export const ordersFile = fileURLToPath(new URL("../orders.csv", import.meta.url));
export const orders: readonly Order[] = readFileSync(ordersFile, "utf8")
  .trim()
  .split(/\r?\n/)
  .map((line) => line.split(",").map((value, at) => (at === 3 ? Number(value) : value)));

export const withCheckpoints = { "topology.state.provider": "sqlite" };

export function readOrder(tuple: Tuple): { id: string; customer: string; amount: number } {
  return { id: tuple.getString(0), customer: tuple.getString(1), amount: tuple.getNumber(3) };
}

export function defineTopology(wire: (builder: TopologyBuilder) => void, conf: Conf = {}) {
  return () => {
    const builder = new TopologyBuilder();
    wire(builder);
    return { name: "orders", conf, topology: builder.createTopology() };
  };
}

interface SpoutOptions {
  readonly source?: () => Iterator<Order>;
  readonly isShared?: boolean;
  readonly hasIds?: boolean;
  readonly replays?: boolean;
}

/** Without options it is right: its tasks share the orders, and it emits a failed one again. */
export class OrderSpout extends BaseRichSpout {
  readonly #options: SpoutOptions;
  readonly #pending = new Map<unknown, Order>();
  readonly #failed: Order[] = [];
  #source!: Iterator<Order>;
  #collector!: SpoutOutputCollector;

  constructor(options: SpoutOptions = {}) {
    super();
    this.#options = options;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["id", "customer", "product", "amount"]);
  }

  open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    const { source, isShared = true } = this.#options;
    const tasks = context.getComponentTasks(context.thisComponentId).length;
    this.#source = source?.() ?? orders.filter((_, at) => !isShared || at % tasks === context.thisTaskIndex).values();
    this.#collector = collector;
  }

  nextTuple(): void {
    const order: Order | undefined = this.#failed.shift() ?? this.#source.next().value;
    if (order === undefined) {
      this.#collector.exhausted();
      return;
    }
    this.#pending.set(order[0], order);
    this.#collector.emit(order, this.#options.hasIds === false ? undefined : order[0]);
  }

  override fail(id: unknown): void {
    const order = this.#pending.get(id);
    if (order !== undefined && this.#options.replays !== false) this.#failed.push(order);
  }
}

type Execute = (tuple: Tuple, collector: OutputCollector) => void | Promise<void>;

/** `prepare` is called once in each task, and returns the task's `execute`. */
export function createBolt(fields: readonly string[], prepare: (context: TopologyContext) => Execute): BaseRichBolt {
  return new (class extends BaseRichBolt {
    #execute!: (tuple: Tuple) => void | Promise<void>;

    override declareOutputFields(declarer: OutputFieldsDeclarer) {
      return fields.length === 0 ? undefined : declarer.declare(fields);
    }

    prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
      const execute = prepare(context);
      this.#execute = (tuple) => execute(tuple, collector);
    }

    execute(tuple: Tuple): void | Promise<void> {
      return this.#execute(tuple);
    }
  })();
}

export function print(): BaseRichBolt {
  return createBolt([], () => (tuple, collector) => {
    console.log(tuple.getValues().join(" "));
    collector.ack(tuple);
  });
}

/** Prints a heading with the time of day, and one line with the most expensive order of each customer. */
export class PrintDearest extends BaseWindowedBolt {
  execute(window: TupleWindow): void {
    const dearest = new Map<string, number>();
    for (const { customer, amount } of window.get().map(readOrder))
      dearest.set(customer, Math.max(amount, dearest.get(customer) ?? 0));
    console.log(`=== ${new Date().toISOString().slice(11, 16)} ===`);
    console.log(
      [...dearest]
        .map((entry) => entry.join("----"))
        .sort()
        .join(", "),
    );
    console.log("===");
  }
}

/** Adds up the amounts of each customer. Without options it detects a replayed order by its id. */
export class UniqueTotals extends BaseStatefulBolt<KeyValueState<string, number>> {
  readonly #options: { readonly remembersIds?: boolean; readonly offset?: number; readonly publishes?: boolean };
  #collector!: OutputCollector;
  #state: KeyValueState<string, number> | null = null;

  constructor(options = {}) {
    super();
    this.#options = options;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
    if (this.#options.publishes === false) return;
    context.publish("totals", () => new Map([...(this.#state ?? [])].filter(([key]) => !key.startsWith("#"))));
  }

  override initState(state: KeyValueState<string, number>): void {
    this.#state = state;
  }

  override execute(tuple: Tuple): void {
    const { remembersIds = true, offset = 0 } = this.#options;
    const { id, customer, amount } = readOrder(tuple);
    if (this.#state?.get(`#${id}`) === undefined)
      this.#state?.put(customer, this.#state.get(customer, 0) + amount + offset);
    if (remembersIds) this.#state?.put(`#${id}`, 1);
    this.#collector.ack(tuple);
  }
}
