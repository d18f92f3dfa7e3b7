/**
 * Counts the words of a file. The arguments are the file, the kind of the state, its database, and the number of its
 * tasks. The kinds are `bolt` for a stateful bolt, and `memory`, `changelog` and `rows` for Trident. Each publishes its
 * counts, except `rows`. `file-spout` is like `memory`, with a `FileSpout` as the source. If the conf sets
 * `saved-counts.fails`, the bolt fails to start. A fifth argument is the id of Trident's stream, which must differ
 * between the topologies that write to a database.
 */
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type Conf,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  type MapState,
  MemoryMapStateFactory,
  type StateFactory,
  TridentTopology,
} from "storm-lab/trident";

type Counts = KeyValueState<string, number>;

export default function savedCounts([
  file = "",
  kind,
  database = "",
  tasks = "2",
  streamId = "lines",
]: readonly string[]): TopologyDefinition {
  const conf = { "topology.workers": 2, "topology.message.timeout.secs": 20 };
  if (kind !== "bolt") {
    const topology = buildTrident(
      streamId,
      kind === "file-spout" ? new FileSpout(file) : new FileBatchSpout(file),
      createFactory(kind, database),
      Number(tasks),
    );
    return { name: "saved-counts", conf: { ...conf, "topology.trident.batch.emit.interval.millis": 50 }, topology };
  }
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout(file));
  builder.setBolt("split", () => new Split()).shuffleGrouping("lines");
  builder.setBolt("count", () => new CountWords(), Number(tasks)).fieldsGrouping("split", ["word"]);
  const state = {
    "topology.state.provider": database.split(":", 1)[0],
    "topology.state.provider.config": database,
    "topology.state.checkpoint.interval.ms": 200,
  };
  return { name: "saved-counts", conf: { ...conf, ...state }, topology: builder.createTopology() };
}

function createFactory(kind: string | undefined, database: string): StateFactory<MapState<number>> {
  if (kind === "memory" || kind === "file-spout") return new MemoryMapStateFactory("counts");
  return kind === "rows"
    ? new DatabaseMapStateFactory(database, "counts")
    : new ChangelogMapStateFactory(database, "counts");
}

function buildTrident(
  streamId: string,
  spout: FileSpout | FileBatchSpout,
  factory: StateFactory<MapState<number>>,
  tasks: number,
): StormTopology {
  const topology = new TridentTopology();
  topology
    .newStream<"line" | "file">(streamId, spout)
    .flatMap((tuple) => splitWords(tuple.getString(0)).map((word) => [word]), ["word"])
    .groupBy(["word"])
    .persistentAggregate(factory, [], new Count(), ["count"])
    .parallelismHint(tasks);
  return topology.build();
}

function splitWords(line: string): string[] {
  return line.split(" ");
}

class Split extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const word of splitWords(tuple.getString(0))) collector.emit([word]);
  }
}

class CountWords extends BaseStatefulBolt<Counts> {
  private collector!: OutputCollector;
  private context!: TopologyContext;
  private counts!: Counts;

  override prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    if (conf["saved-counts.fails"] === true) throw new Error("a mistake in prepare");
    this.collector = collector;
    this.context = context;
  }

  override initState(counts: Counts): void {
    this.counts = counts;
    this.context.publish("counts", counts);
  }

  override execute(tuple: Tuple): void {
    const word = tuple.getString(0);
    this.counts.put(word, this.counts.get(word, 0) + 1);
    this.collector.ack(tuple);
  }
}
