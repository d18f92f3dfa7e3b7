/** The bolt that sends each DRPC result to the server that the call came from. Source: ReturnResults of Storm 2.8. */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  BaseRichBolt,
  type Conf,
  isTick,
  type OutputCollector,
  type TopologyContext,
  type Tuple,
  toSystemContext,
} from "../../topology/index.ts";
import { ResultSenders } from "./result-senders.ts";
import { formatResult } from "./result-text.ts";

/**
 * Returns results to where the calls came from. It takes tuples of a result and the call's `return-info`.
 *
 * @example
 * const builder = new TopologyBuilder();
 * const calls = builder.setSpout("calls", new DRPCSpout("echo"));
 * builder.setBolt("answers", new ReturnResults(), 3).shuffleGrouping(calls);
 */
export class ReturnResults extends BaseRichBolt {
  private runtime!: Runtime;
  private collector!: OutputCollector;
  private senders!: ResultSenders;

  override prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.runtime = toSystemContext(context).runtime;
    this.collector = collector;
    this.senders = new ResultSenders(this.runtime, conf);
  }

  /** Sends a result and acks the tuple. If the server is unreachable, fails the tuple, and with it the call. */
  override execute(tuple: Tuple): void {
    if (isTick(tuple)) return;
    this.senders.send(tuple.getValue(1), formatResult(tuple.getValue(0))).then(
      () => this.collector.ack(tuple),
      (error: unknown) => {
        this.runtime.log.warn(getErrorMessage(error));
        this.collector.fail(tuple);
      },
    );
  }

  override cleanup(): Promise<void> {
    return this.senders.close();
  }
}
