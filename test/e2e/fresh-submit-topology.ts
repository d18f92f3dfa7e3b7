/**
 * Topologies that count the lines of a file. For each line, they append `RUN TOTAL` to an output file. Arguments: kind,
 * folder, run, and the number of tasks or a window's length.
 */
import { appendFileSync } from "node:fs";
import {
  BaseStatefulBolt,
  BaseWindowedBolt,
  type Conf,
  Duration,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
  Count as TupleCount,
  type TupleWindow,
} from "storm-lab";
import {
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  MemoryMapStateFactory,
  TridentTopology,
} from "storm-lab/trident";

type Counts = KeyValueState<string, number>;

class CountBolt extends BaseStatefulBolt<Counts> {
  readonly #report: (total: number) => void;
  #collector!: OutputCollector;
  #counts!: Counts;

  constructor(report: (total: number) => void) {
    super();
    this.#report = report;
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override initState(counts: Counts): void {
    this.#counts = counts;
  }

  override execute(tuple: Tuple): void {
    this.#counts.put("lines", this.#counts.get("lines", 0) + 1);
    this.#report(this.#counts.get("lines", 0));
    this.#collector.ack(tuple);
  }
}

class SizeBolt extends BaseWindowedBolt {
  readonly #report: (total: number) => void;

  constructor(report: (total: number) => void) {
    super();
    this.#report = report;
  }

  override execute(window: TupleWindow): void {
    this.#report(window.get().length);
  }
}

export default ([kind = "", folder, run, tasks = "1"]: readonly string[]) => {
  const input = `${folder}/input.txt`;
  const report = (total: number) => appendFileSync(`${folder}/${kind}.txt`, `${run} ${total}\n`);
  if (kind === "bolt") {
    const builder = new TopologyBuilder();
    builder.setSpout("lines", new FileSpout(input));
    builder.setBolt("count", () => new CountBolt(report), Number(tasks)).globalGrouping("lines");
    const conf = { "topology.state.provider": "sqlite", "topology.state.checkpoint.interval.ms": 100 };
    return { name: kind, conf, topology: builder.createTopology() };
  }
  if (kind === "window") {
    const builder = new TopologyBuilder();
    const createBolt = () =>
      new SizeBolt(report)
        .withTumblingWindow(Duration.seconds(Number(tasks)))
        .withTimestampExtractor((tuple) => Number(tuple.getValue(0)) * 1000);
    builder.setSpout("lines", new FileSpout(input));
    builder.setBolt("size", createBolt).globalGrouping("lines");
    return { name: kind, topology: builder.createTopology() };
  }
  if (kind === "count") {
    const builder = new TopologyBuilder();
    const createBolt = () => new SizeBolt(report).withWindow(TupleCount.of(Number(tasks)), TupleCount.of(3));
    builder.setSpout("lines", new FileSpout(input));
    builder.setBolt("size", createBolt).globalGrouping("lines");
    return { name: kind, topology: builder.createTopology() };
  }
  const state =
    kind === "memory"
      ? new MemoryMapStateFactory<number>("total")
      : new DatabaseMapStateFactory<number>(`sqlite:${folder}/own.db`, "total");
  const trident = new TridentTopology();
  trident
    .newStream(`${kind}-${run === "renamed" ? run : "lines"}`, new FileBatchSpout(input))
    .persistentAggregate(state, ["line"], new Count(), ["total"])
    .newValuesStream()
    .each(["total"], (tuple) => report(tuple.getNumber(0)), []);
  return { name: kind, topology: trident.build() };
};
