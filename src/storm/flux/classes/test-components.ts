/** The components of `org.apache.storm.testing` that Storm's Flux examples use. */
import { pause } from "../../../runtime/index.ts";
import {
  BaseBasicBolt,
  BaseRichSpout,
  type BasicOutputCollector,
  type Conf,
  type CustomStreamGrouping,
  isTick,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type StreamId,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toSystemContext,
  type WorkerTopologyContext,
} from "../../topology/index.ts";

const words = ["nathan", "mike", "jackson", "golda", "bertels"] as const;
const betweenWordsMs = 100;

/** Emits one of five names, ten times a second, forever. */
export class TestWordSpout extends BaseRichSpout {
  private readonly isDistributed: boolean;
  private context!: SystemContext;
  /** Null unless the spout is open. The spout can be closed while `nextTuple` sleeps. */
  private collector: SpoutOutputCollector | null = null;

  constructor(isDistributed = true) {
    super();
    this.isDistributed = isDistributed;
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.context = toSystemContext(context);
    this.collector = collector;
  }

  override async nextTuple(): Promise<void> {
    const { timers, random } = this.context.runtime;
    await pause(timers, betweenWordsMs);
    this.collector?.emit([words[random.below(words.length)]]);
  }

  override close(): void {
    this.collector = null;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["word"]);
  }

  getComponentConfiguration(): Conf | null {
    return this.isDistributed ? null : { "topology.max.task.parallelism": 1 };
  }
}

export class TestWordCounter extends BaseBasicBolt {
  private readonly counts = new Map<string, number>();

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    if (isTick(tuple)) return;
    const word = tuple.getString(0);
    const count = (this.counts.get(word) ?? 0) + 1;
    this.counts.set(word, count);
    collector.emit([word, count]);
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["word", "count"]);
  }
}

/** Sends each tuple to the first `count` tasks. */
export class NGrouping implements CustomStreamGrouping {
  private readonly count: number;
  private tasks: readonly number[] = [];

  constructor(count: number) {
    this.count = count;
  }

  prepare(_context: WorkerTopologyContext, _stream: StreamId, targetTasks: readonly number[]): void {
    this.tasks = [...targetTasks].sort((a, b) => a - b).slice(0, this.count);
  }

  chooseTasks(): readonly number[] {
    return this.tasks;
  }
}
