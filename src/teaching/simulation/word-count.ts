/**
 * The topology of the simulated cluster: sentences → words → counts, with acking. It uses the real executors, but is
 * built in code, because a simulated world cannot import files.
 */
import type { SimulatedProcess } from "../../runtime/simulated/index.ts";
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

/** The process that runs the topology, with a callback for each acked sentence. */
export interface WordCountHost {
  readonly process: SimulatedProcess;
  readonly acked: () => void;
  /** Each task adds itself when it starts. */
  readonly tasks: WordCountTask[];
}

/** A task's in-memory state, which the playground displays. */
export interface WordCountTask {
  readonly component: string;
  readonly task: number;
  /** The last sentence that the task emitted or split. */
  lastText: string;
  readonly counts: ReadonlyMap<string, number>;
}

/** The components in pipeline order: each subscribes to the previous one. */
export const wordCountComponents = [
  { id: "sentences", type: "spout", grouping: "" },
  { id: "split", type: "bolt", grouping: "shuffle" },
  { id: "count", type: "bolt", grouping: "fields" },
] as const;

/** `parallelism` applies to both bolts. `host` is null if the topology is built only to be submitted. */
export function buildWordCount(parallelism: number, host: WordCountHost | null): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("sentences", () => new SentenceSpout(host), 1);
  builder.setBolt("split", () => new SplitBolt(host), parallelism).shuffleGrouping("sentences");
  builder.setBolt("count", () => new CountBolt(host), parallelism).fieldsGrouping("split", ["word"]);
  return builder.createTopology();
}

function addTask(
  host: WordCountHost | null,
  context: TopologyContext,
  counts = new Map<string, number>(),
): WordCountTask {
  const task = { component: context.thisComponentId, task: context.thisTaskId, lastText: "", counts };
  host?.tasks.push(task);
  return task;
}

class SentenceSpout extends BaseRichSpout {
  readonly #host: WordCountHost | null;
  readonly #failed: number[] = [];
  #collector: SpoutOutputCollector | null = null;
  #task: WordCountTask | null = null;
  #next = 0;
  #dueMs = 0;

  constructor(host: WordCountHost | null) {
    super();
    this.#host = host;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["sentence"]);
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#task = addTask(this.#host, context);
    this.#collector = collector;
  }

  override nextTuple(): void {
    const nowMs = this.#host?.process.runtime.clock.monotonicMs() ?? 0;
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + everyMs;
    const number = this.#failed.shift() ?? this.#next++;
    const sentence = sentences[number % sentences.length] ?? "";
    if (this.#task !== null) this.#task.lastText = sentence;
    this.#collector?.emit([sentence], number);
  }

  /** Counts the ack, unless the simulated process has already died. */
  override ack(): void {
    if (this.#host?.process.alive === true) this.#host.acked();
  }

  override fail(messageId: unknown): void {
    this.#failed.push(messageId as number);
  }
}

export class SplitBolt extends BaseRichBolt {
  readonly #host: WordCountHost | null;
  #collector: OutputCollector | null = null;
  #task: WordCountTask | null = null;

  constructor(host: WordCountHost | null = null) {
    super();
    this.#host = host;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["word"]);
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#task = addTask(this.#host, context);
    this.#collector = collector;
  }

  override execute(tuple: Tuple): void {
    const sentence = String(tuple.getValue(0));
    if (this.#task !== null) this.#task.lastText = sentence;
    for (const word of sentence.split(" ")) this.#collector?.emit(tuple, [word]);
    this.#collector?.ack(tuple);
  }
}

export class CountBolt extends BaseRichBolt {
  readonly counts = new Map<string, number>();
  readonly #host: WordCountHost | null;
  #collector: OutputCollector | null = null;

  constructor(host: WordCountHost | null = null) {
    super();
    this.#host = host;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    addTask(this.#host, context, this.counts);
    this.#collector = collector;
  }

  override execute(tuple: Tuple): void {
    const word = String(tuple.getValue(0));
    this.counts.set(word, (this.counts.get(word) ?? 0) + 1);
    this.#collector?.ack(tuple);
  }
}
