/** One word count in the styles that students write. The arguments are the style and the file. */
import {
  BaseBasicBolt,
  BaseStatefulBolt,
  type BasicOutputCollector,
  type Conf,
  FileSpout,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  ShellBolt,
  TopologyBuilder,
  type TopologyContext,
  type TopologyDefinition,
  type Tuple,
} from "storm-lab";
import {
  type CombinerAggregator,
  Count,
  FileBatchSpout,
  MemoryMapStateFactory,
  type ReducerAggregator,
  type TridentCollector,
  TridentTopology,
  type TridentTuple,
} from "storm-lab/trident";

type Tally = { readonly n: number };

class SplitBolt extends BaseBasicBolt {
  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
  }
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

class PythonSplitBolt extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer) {
    return declarer.declare(["word"]);
  }
}

class CountBolt extends BaseBasicBolt {
  private readonly counts = new Map<string, number>();

  override prepare(_conf: Conf, context: TopologyContext): void {
    context.publish("counts", this.counts);
  }
  override execute(tuple: Tuple): void {
    const word = tuple.getString(0);
    this.counts.set(word, (this.counts.get(word) ?? 0) + 1);
  }
}

abstract class StatefulBolt<V extends number | Tally> extends BaseStatefulBolt<KeyValueState<string, V>> {
  protected state!: KeyValueState<string, V>;
  private context!: TopologyContext;
  private collector!: OutputCollector;

  protected abstract count(word: string): void;

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.context = context;
    this.collector = collector;
  }
  override initState(state: KeyValueState<string, V>): void {
    this.state = state;
    this.context.publish("counts", state);
  }
  override execute(tuple: Tuple): void {
    this.count(tuple.getString(0));
    this.collector.ack(tuple);
  }
}

class NumberStateBolt extends StatefulBolt<number> {
  protected override count(word: string): void {
    this.state.put(word, this.state.get(word, 0) + 1);
  }
}

class ObjectStateBolt extends StatefulBolt<Tally> {
  protected override count(word: string): void {
    this.state.put(word, { n: (this.state.get(word)?.n ?? 0) + 1 });
  }
}

const reducer: ReducerAggregator<number> = { init: () => 0, reduce: (count) => count + 1 };
const tallies: CombinerAggregator<Tally> = {
  init: () => ({ n: 1 }),
  combine: (first, second) => ({ n: first.n + second.n }),
  zero: () => ({ n: 0 }),
};

function split(tuple: TridentTuple, collector: TridentCollector): void {
  for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
}

function buildTrident<T>(file: string, aggregator: CombinerAggregator<T> | ReducerAggregator<T>) {
  const trident = new TridentTopology();
  trident
    .newStream("lines", new FileBatchSpout(file))
    .each(["line"], split, ["word"])
    .groupBy(["word"])
    .persistentAggregate(new MemoryMapStateFactory<T>("counts"), ["word"], aggregator, ["count"]);
  return trident.build();
}

function buildBolts(
  file: string,
  splitter: SplitBolt | PythonSplitBolt,
  counter: CountBolt | NumberStateBolt | ObjectStateBolt,
) {
  const builder = new TopologyBuilder();
  builder.setSpout("lines", new FileSpout(file));
  builder.setBolt("split", splitter).shuffleGrouping("lines");
  builder.setBolt("count", counter, 2).fieldsGrouping("split", ["word"]);
  return builder.createTopology();
}

const styles = {
  plain: (file: string) => buildBolts(file, new SplitBolt(), new CountBolt()),
  stateful: (file: string) => buildBolts(file, new SplitBolt(), new NumberStateBolt()),
  "stateful-object": (file: string) => buildBolts(file, new SplitBolt(), new ObjectStateBolt()),
  python: (file: string) => buildBolts(file, new PythonSplitBolt("python3", "split.py"), new CountBolt()),
  trident: (file: string) => buildTrident(file, new Count()),
  "trident-reducer": (file: string) => buildTrident(file, reducer),
  "trident-object": (file: string) => buildTrident(file, tallies),
};

export type Style = keyof typeof styles;

export default ([style, file = ""]: readonly string[]): TopologyDefinition => ({
  name: "word-count",
  topology: styles[style as Style](file),
});
