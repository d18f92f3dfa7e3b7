/**
 * The spout and the bolts of the scenarios, and the world in which their topologies run.
 * Every tuple has one field, `value`.
 */

import type { Runtime } from "../../runtime/index.ts";
import { SimulatedWorld } from "../../runtime/simulated/index.ts";
import { LocalCluster } from "../../storm/local/index.ts";
import {
  BaseRichBolt,
  BaseRichSpout,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  type SpoutOutputCollector,
  type StormTopology,
  type TopologyContext,
  type Tuple,
} from "../../storm/topology/index.ts";
import type { Transcript } from "./transcript.ts";

/** The maximum virtual run time of a scenario's topology. */
const runMsMax = 60_000;

/** One process of a simulated world, which runs topologies in local mode. */
export class LocalWorld {
  readonly runtime: Runtime;
  readonly #world: SimulatedWorld;

  constructor(seed: number) {
    this.#world = new SimulatedWorld({ seed, logLevel: "error" });
    this.runtime = this.#world.start({ host: "local", name: "local" }).runtime;
  }

  /** Runs the topology until `use` resolves or, without `use`, until its spouts are exhausted. */
  async run(topology: StormTopology, conf: Conf, use?: () => Promise<void>): Promise<void> {
    const cluster = new LocalCluster({ runtime: this.runtime });
    const runToEnd = async () => {
      const running = await cluster.submitTopology("scenario", conf, topology);
      await (use === undefined ? running.waitForCompletion(runMsMax) : use());
      await running.kill();
    };
    await this.#world.finish(runToEnd(), { what: "the scenario's topology ends", deadlineMs: 2 * runMsMax });
  }
}

/** Returns the component and the task's id, such as `count:3`. */
export function formatTask({ thisComponentId, thisTaskId }: TopologyContext): string {
  return `${thisComponentId}:${thisTaskId}`;
}

/** Emits each value, and replays it if it fails. */
export class ListSpout extends BaseRichSpout {
  readonly #waiting: string[];
  readonly #transcript: Transcript | null;
  #collector!: SpoutOutputCollector;
  #task = "";

  /** The spout logs nothing if `transcript` is null. */
  constructor(values: readonly string[], transcript: Transcript | null) {
    super();
    this.#waiting = [...values];
    this.#transcript = transcript;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["value"]);
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#task = formatTask(context);
    this.#collector = collector;
  }

  override nextTuple(): void {
    const value = this.#waiting.shift();
    if (value === undefined) {
      this.#collector.exhausted();
      return;
    }
    this.#record("emits", value);
    this.#collector.emit([value], value);
  }

  override ack(messageId: unknown): void {
    this.#record("acked", String(messageId));
  }

  override fail(messageId: unknown): void {
    this.#record("failed", String(messageId));
    this.#waiting.unshift(String(messageId));
  }

  #record(event: "emits" | "acked" | "failed", value: string): void {
    this.#transcript?.addAction(this.#task, this.#transcript.t(event, { values: `["${value}"]` }));
  }
}

/** Returns the values to emit, or "fail". */
type ValueHandler = (value: string, context: TopologyContext) => readonly string[] | "fail";

/** Passes each value to a function, emits the results anchored, and acks. */
export class FunctionBolt extends BaseRichBolt {
  readonly #handle: ValueHandler;
  #collector!: OutputCollector;
  #context!: TopologyContext;

  constructor(handle: ValueHandler) {
    super();
    this.#handle = handle;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["value"]);
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#context = context;
    this.#collector = collector;
  }

  override execute(tuple: Tuple): void {
    const values = this.#handle(tuple.getString(0), this.#context);
    if (values === "fail") {
      this.#collector.fail(tuple);
      return;
    }
    for (const value of values) this.#collector.emit(tuple, [value]);
    this.#collector.ack(tuple);
  }
}

/** Makes a bolt that counts each word, and passes it on. */
export function createCountBolt(transcript: Transcript): FunctionBolt {
  const counts = new Map<string, number>();
  return new FunctionBolt((word, context) => {
    const count = (counts.get(word) ?? 0) + 1;
    counts.set(word, count);
    transcript.addAction(formatTask(context), transcript.t("counts", { word, count }));
    return [word];
  });
}
