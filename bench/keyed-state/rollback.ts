/**
 * Rolls back the state of a bolt. One tuple makes all changes. The bolt prepares them, and then the downstream bolt
 * fails the checkpoint. The time runs from the bolt's `preRollback` until the spout learns that the tuple has failed.
 */

import {
  BaseRichSpout,
  BaseStatefulBolt,
  type KeyValueState,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  StormLabError,
  type StormTopology,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { verbatim } from "../../src/platform/base/index.ts";
import { onRequest, registerProcess } from "./messages.ts";
import type { Answers } from "./options.ts";
import { tallyState } from "./stateful-count.ts";

type Numbers = KeyValueState<string, number>;

/** A prime, so that the changed keys are distinct and far apart. */
const keyStride = 7_368_787;

/** A module variable is enough, because all tasks run in one thread. */
let rollbackStart: NodeJS.CpuUsage | undefined;

/** Builds the topology. The first request fills the state and commits. Later requests are rolled back. */
export function buildRollback(folder: string, keys: number): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("requests", () => new RequestSpout(folder));
  builder.setBolt("numbers", () => new NumbersBolt(folder, keys)).shuffleGrouping("requests");
  builder.setBolt("refusal", () => new RefusingBolt()).shuffleGrouping("numbers");
  return builder.createTopology();
}

class RequestSpout extends BaseRichSpout {
  private readonly folder: string;
  private collector!: SpoutOutputCollector;
  private changes: number | undefined;
  private emitted = 0;
  private answer: (answer: Answers["work"]) => void = () => {};

  constructor(folder: string) {
    super();
    this.folder = folder;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["changes"]);
  }

  override open(_conf: unknown, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    registerProcess(this.folder);
    onRequest(this.folder, context, "work", ({ units }, answer) => {
      this.changes = units;
      this.answer = answer;
    });
  }

  override nextTuple(): void {
    if (this.changes === undefined) return;
    rollbackStart = undefined;
    this.collector.emit([this.changes], ++this.emitted);
    this.changes = undefined;
  }

  override ack(): void {
    if (this.emitted > 1) throw new Error("the changes were committed");
    this.answer({});
  }

  override fail(): void {
    if (rollbackStart === undefined) throw new Error("a tuple has failed without a rollback");
    const { user, system } = process.cpuUsage(rollbackStart);
    this.answer({ cpuMs: (user + system) / 1000 });
  }
}

class NumbersBolt extends BaseStatefulBolt<Numbers> {
  private readonly folder: string;
  private readonly keys: number;
  private collector!: OutputCollector;
  private state!: Numbers;
  private isFilled = false;

  constructor(folder: string, keys: number) {
    super();
    this.folder = folder;
    this.keys = keys;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): unknown {
    return declarer.declare(["refuse"]);
  }

  override prepare(_conf: unknown, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    onRequest(this.folder, context, "check", (_request, answer) => answer(tallyState(this.state, () => 1)));
  }

  override initState(state: Numbers): void {
    this.state = state;
  }

  override execute(tuple: Tuple): void {
    for (let index = 0; index < tuple.getNumber(0); index++) {
      const word = `word${this.isFilled ? (index * keyStride) % this.keys : index}`;
      this.state.put(word, this.state.get(word, 0) + 1);
    }
    if (this.isFilled) this.collector.emit(tuple, [true]);
    this.isFilled = true;
    this.collector.ack(tuple);
  }

  override preRollback(): void {
    rollbackStart ??= process.cpuUsage();
  }
}

/** Fails the first checkpoint after each tuple. */
class RefusingBolt extends BaseStatefulBolt<Numbers> {
  private refuses = false;

  override initState(): void {}

  override execute(): void {
    this.refuses = true;
  }

  /**
   * Fails the checkpoint without acking or failing the tuple. The spout therefore sees the tuple fail only after the
   * upstream bolt has rolled back.
   */
  override prePrepare(): void {
    if (!this.refuses) return;
    this.refuses = false;
    throw new StormLabError({
      code: "SL-COMPONENT-FAILED",
      what: verbatim("the checkpoint is refused"),
      why: verbatim("the benchmark measures a rollback"),
      hint: verbatim("nothing is wrong"),
      retriable: true,
    });
  }
}
