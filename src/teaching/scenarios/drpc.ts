/** A DRPC scenario that counts distinct words: three tasks compute partial counts, and a fourth sums them. */
import { BaseBatchBolt, type BatchOutputCollector } from "../../storm/coordination/index.ts";
import { LinearDRPCTopologyBuilder, LocalDRPC } from "../../storm/drpc/topology/index.ts";
import {
  BaseBasicBolt,
  type BasicOutputCollector,
  type Conf,
  type OutputFieldsDeclarer,
  type TopologyContext,
  type Tuple,
} from "../../storm/topology/index.ts";
import { LocalWorld } from "./components.ts";
import type { Transcript } from "./transcript.ts";

export async function playDrpc(transcript: Transcript, seed: number): Promise<void> {
  const world = new LocalWorld(seed);
  const name = "distinct";
  const args = "to be or not to be";
  const countDistinct = (values: readonly unknown[]) => new Set(values).size;
  const sum = (values: readonly unknown[]) => values.reduce<number>((total, value) => total + Number(value), 0);
  const builder = new LinearDRPCTopologyBuilder(name);
  builder.addBolt(() => new SplitBolt());
  builder.addBolt(() => new ReduceBolt("distinct", countDistinct, transcript), 3).fieldsGrouping(["request", "value"]);
  builder.addBolt(() => new ReduceBolt("sum", sum, transcript)).fieldsGrouping(["request"]);
  using drpc = new LocalDRPC({ runtime: world.runtime });
  await world.run(builder.createLocalTopology(drpc), {}, async () => {
    transcript.addAction(transcript.t("client"), transcript.t("calls", { name, args: `"${args}"` }));
    const result = await drpc.execute(name, args);
    transcript.addAction(transcript.t("client"), transcript.t("result", { result: `"${result}"` }));
  });
}

class SplitBolt extends BaseBasicBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["request", "value"]);
  }

  override execute(tuple: Tuple, collector: BasicOutputCollector): void {
    for (const word of tuple.getString(1).split(" ")) collector.emit([tuple.getValue(0), word]);
  }
}

type Reducer = (values: readonly unknown[]) => number;

/** Collects the values that its task receives for a request, and reduces them to one number. */
class ReduceBolt extends BaseBatchBolt {
  readonly #name: string;
  readonly #reduce: Reducer;
  readonly #transcript: Transcript;
  readonly #values: unknown[] = [];
  #collector!: BatchOutputCollector;
  #request: unknown;
  #task = "";

  constructor(name: string, reduce: Reducer, transcript: Transcript) {
    super();
    this.#name = name;
    this.#reduce = reduce;
    this.#transcript = transcript;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["request", "value"]);
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: BatchOutputCollector, request: unknown): void {
    this.#task = `${this.#name} #${context.thisTaskIndex}`;
    this.#collector = collector;
    this.#request = request;
  }

  override execute(tuple: Tuple): void {
    this.#values.push(tuple.getValue(1));
  }

  override finishBatch(): void {
    const result = this.#reduce(this.#values);
    const values = JSON.stringify(this.#values);
    this.#transcript.addAction(this.#task, this.#transcript.t("finishes", { values, result }));
    this.#collector.emit([this.#request, result]);
  }
}
