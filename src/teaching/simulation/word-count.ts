/**
 * The simulated cluster runs this topology: sentences → words → counts, with every sentence tracked. The executors are the real ones. Only
 * the code is not loaded from a file, since a simulated world cannot import any.
 */
import type { SimulatedProcess } from "../../runtime/index.ts";
import {
  BaseRichBolt,
  BaseRichSpout,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "../../storm/topology/index.ts";

const sentences = [
  "the cow jumped over the moon",
  "an apple a day keeps the doctor away",
  "four score and seven years ago",
  "snow white and the seven dwarfs",
  "i am at two with nature",
] as const;
const everyMs = 500;

/** A cluster's conf for this topology. It emits slowly: the simulation is about the cluster, not about speed. */
export const wordCountConf: Conf = {
  "topology.message.timeout.secs": 10,
  "topology.max.spout.pending": 20,
  "topology.sleep.spout.wait.strategy.time.ms": 250,
};

/** The process in which the topology runs, and who hears of each acked sentence. */
export interface WordCountHost {
  readonly process: SimulatedProcess;
  readonly acked: () => void;
}

/** `parallelism`: that of both bolts. `host`: null when the topology is only described, for its submission. */
export function buildWordCount(parallelism: number, host: WordCountHost | null): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("sentences", () => new SentenceSpout(host), 1);
  builder.setBolt("split", () => new SplitBolt(), parallelism).shuffleGrouping("sentences");
  builder.setBolt("count", () => new CountBolt(), parallelism).fieldsGrouping("split", ["word"]);
  return builder.createTopology();
}

class SentenceSpout extends BaseRichSpout {
  readonly #host: WordCountHost | null;
  readonly #failed: number[] = [];
  #collector: SpoutOutputCollector | null = null;
  #next = 0;
  #dueMs = 0;

  constructor(host: WordCountHost | null) {
    super();
    this.#host = host;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["sentence"]);
  }

  override open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#collector = collector;
  }

  override nextTuple(): void {
    const nowMs = this.#host?.process.runtime.clock.monotonicMs() ?? 0;
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + everyMs;
    const number = this.#failed.shift() ?? this.#next++;
    this.#collector?.emit([sentences[number % sentences.length]], number);
  }

  /** An ack after the process's death does not count. */
  override ack(): void {
    if (this.#host?.process.alive === true) this.#host.acked();
  }

  override fail(messageId: unknown): void {
    this.#failed.push(messageId as number);
  }
}

export class SplitBolt extends BaseRichBolt {
  #collector: OutputCollector | null = null;

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word"]);
  }

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override execute(tuple: Tuple): void {
    for (const word of String(tuple.getValue(0)).split(" ")) this.#collector?.emit(tuple, [word]);
    this.#collector?.ack(tuple);
  }
}

export class CountBolt extends BaseRichBolt {
  readonly counts = new Map<string, number>();
  #collector: OutputCollector | null = null;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.#collector = collector;
  }

  override execute(tuple: Tuple): void {
    const word = String(tuple.getValue(0));
    this.counts.set(word, (this.counts.get(word) ?? 0) + 1);
    this.#collector?.ack(tuple);
  }
}
