/**
 * Counts the lines of a file. The arguments are the file, `field` or `state` for where the total is kept, and the id of
 * the bolt. With a fourth argument, a sink copies the lines to that file, but only while the file exists.
 */
import { once } from "node:events";
import { appendFileSync, existsSync, watch } from "node:fs";
import { dirname } from "node:path";
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  type Conf,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";

type Totals = KeyValueState<string, number>;

export default function totals([file = "", kind, id = "count", copy]: readonly string[]): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout(file));
  builder.setBolt(id, () => (kind === "field" ? new FieldBolt() : new StateBolt())).fieldsGrouping("lines", ["line"]);
  if (copy !== undefined) builder.setBolt("sink", () => new CopyBolt(copy)).shuffleGrouping("lines");
  // The sink may hold its tuples for long, and a timeout would repeat them.
  const conf = { "topology.workers": 1, "topology.message.timeout.secs": 600 };
  return { name: "totals", conf, topology: builder.createTopology() };
}

class FieldBolt extends BaseBasicBolt {
  #total = 0;

  override prepare(_conf: Conf, context: TopologyContext): void {
    context.publish("total", () => this.#total);
  }

  override execute(): void {
    this.#total++;
  }
}

/** Each line has its own key, so a store that has only the recently changed keys gives a wrong total. */
class StateBolt extends BaseStatefulBolt<Totals> {
  #collector!: OutputCollector;
  #totals: Totals | undefined;

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
    context.publish("total", () => [...(this.#totals ?? [])].reduce((sum, [, count]) => sum + count, 0));
  }

  override initState(state: Totals): void {
    this.#totals = state;
  }

  override execute(tuple: Tuple): void {
    const line = tuple.getString(0);
    this.#totals?.put(line, this.#totals.get(line, 0) + 1);
    this.#collector.ack(tuple);
  }
}

class CopyBolt extends BaseBasicBolt {
  readonly #path: string;

  constructor(path: string) {
    super();
    this.#path = path;
  }

  override async execute(tuple: Tuple): Promise<void> {
    const watcher = watch(dirname(this.#path));
    while (!existsSync(this.#path)) await once(watcher, "change");
    watcher.close();
    appendFileSync(this.#path, `${tuple.getString(0)}\n`);
  }
}
