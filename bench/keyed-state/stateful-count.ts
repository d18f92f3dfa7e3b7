/** A stateful bolt that gets each of its keys once, and then keys at random. */
import {
  BaseRichSpout,
  BaseStatefulBolt,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { onRequest, registerProcess } from "./messages.ts";
import type { Tally } from "./options.ts";
import { addToTally } from "./tally.ts";

export function buildStatefulCount(folder: string, keys: number): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("words", () => new WordSpout(folder, keys));
  builder.setBolt("counts", () => new CountBolt(folder, keys)).fieldsGrouping("words", ["word"]);
  return builder.createTopology();
}

/** Compares a bolt's state with the expected value of each of its keys. */
export function tallyState(state: KeyValueState<string, number>, getExpected: (key: number) => number): Tally {
  const tally: Tally = { right: 0, numbers: 0 };
  for (const [word, count] of state) {
    const key = Number(word.slice("word".length));
    addToTally(tally, key, count, getExpected(key));
  }
  return tally;
}

/** Returns the key of the tuple `index`. The factor is that of Knuth's multiplicative hash. */
function pickKey(index: number, keys: number): number {
  return index < keys ? index : (Math.imul(index, 0x9e3779b1) >>> 1) % keys;
}

class WordSpout extends BaseRichSpout {
  private readonly folder: string;
  private readonly keys: number;
  private collector!: SpoutOutputCollector;
  private due = 0;
  private emitted = 0;
  private acked = 0;
  private onDone = () => {};

  constructor(folder: string, keys: number) {
    super();
    this.folder = folder;
    this.keys = keys;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["word"]);
  }

  override open(_conf: unknown, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    registerProcess(this.folder);
    onRequest(this.folder, context, "work", ({ units }, answer) => {
      this.due += units;
      this.onDone = () => answer({});
    });
  }

  override nextTuple(): void {
    if (this.emitted < this.due) this.collector.emit([`word${pickKey(this.emitted, this.keys)}`], ++this.emitted);
  }

  override ack(): void {
    if (++this.acked === this.due) this.onDone();
  }

  override fail(): void {
    throw new Error("a tuple has failed");
  }
}

class CountBolt extends BaseStatefulBolt<KeyValueState<string, number>> {
  private readonly folder: string;
  private readonly keys: number;
  private collector!: OutputCollector;
  private state!: KeyValueState<string, number>;

  constructor(folder: string, keys: number) {
    super();
    this.folder = folder;
    this.keys = keys;
  }

  override prepare(_conf: unknown, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    onRequest(this.folder, context, "check", ({ units }, answer) => {
      const expected = new Uint32Array(this.keys);
      for (let index = 0; index < units; index++) expected[pickKey(index, this.keys)]!++;
      answer(tallyState(this.state, (key) => expected[key] ?? 0));
    });
  }

  override initState(state: KeyValueState<string, number>): void {
    this.state = state;
  }

  override execute(tuple: Tuple): void {
    const word = tuple.getString(0);
    this.state.put(word, this.state.get(word, 0) + 1);
    this.collector.ack(tuple);
  }
}
