/**
 * A spout and a bolt for the cases that are too slow or too large for generated tests: waits longer than Storm's
 * timeouts, many tuples, and a Python bolt.
 */
import {
  BaseRichBolt,
  BaseRichSpout,
  type Conf,
  type OutputCollector,
  type OutputFieldsDeclarer,
  ShellBolt,
  type SpoutOutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "storm-lab";
import { wait } from "../wait.ts";
import { printReport } from "./report.ts";

export interface Chain {
  /** The spout emits `count` tuples, with these values in turn. */
  readonly values: readonly unknown[];
  readonly count: number;
  readonly hasIds?: boolean;
  readonly acks?: boolean;
  /** How long the component waits before its first tuple. */
  readonly spoutWaitMs?: number;
  readonly boltWaitMs?: number;
  /** Whether the tuples also pass through a Python bolt. */
  readonly hasPython?: boolean;
  readonly conf?: Conf;
}

export function createTopology(chain: Chain) {
  const builder = new TopologyBuilder();
  builder.setSpout("source", () => new Source(chain));
  if (chain.hasPython)
    builder
      .setBolt("python", new Echo("python3", `${import.meta.dirname}/resources/echo.py`))
      .shuffleGrouping("source");
  builder.setBolt("sink", () => new Sink(chain)).shuffleGrouping(chain.hasPython ? "python" : "source");
  // The oracle's LocalCluster has no timeouts by default.
  return { topology: builder.createTopology(), conf: { "topology.enable.message.timeouts": true, ...chain.conf } };
}

class Source extends BaseRichSpout {
  readonly #chain: Chain;
  readonly #callbacks = { acked: 0, failed: 0 };
  #context!: TopologyContext;
  #collector!: SpoutOutputCollector;
  #emitted = 0;

  constructor(chain: Chain) {
    super();
    this.#chain = chain;
  }

  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["value"]);
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.#context = context;
    this.#collector = collector;
  }

  override async nextTuple(): Promise<void> {
    const { values, count, hasIds, spoutWaitMs } = this.#chain;
    if (this.#emitted === count) return;
    if (this.#emitted === 0) await wait(this.#context, spoutWaitMs);
    const number = this.#emitted++;
    this.#collector.emit([values[number % values.length]], hasIds ? number : undefined);
    if (!hasIds && this.#emitted === count) printReport({});
  }

  override ack(): void {
    this.#count("acked");
  }

  override fail(): void {
    this.#count("failed");
  }

  #count(name: "acked" | "failed"): void {
    this.#callbacks[name]++;
    if (this.#callbacks.acked + this.#callbacks.failed === this.#chain.count) printReport(this.#callbacks);
  }
}

class Echo extends ShellBolt {
  override declareOutputFields(declarer: OutputFieldsDeclarer): void {
    declarer.declare(["value"]);
  }
}

class Sink extends BaseRichBolt {
  readonly #chain: Chain;
  readonly #received: unknown[] = [];
  #context!: TopologyContext;
  #collector!: OutputCollector;

  constructor(chain: Chain) {
    super();
    this.#chain = chain;
  }

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.#context = context;
    this.#collector = collector;
  }

  override async execute(tuple: Tuple): Promise<void> {
    const { values, count, acks, boltWaitMs } = this.#chain;
    if (this.#received.length === 0) await wait(this.#context, boltWaitMs);
    if (acks) this.#collector.ack(tuple);
    if (this.#received.push(tuple.getValue(0)) === count) printReport({ last: this.#received.slice(-values.length) });
  }
}
