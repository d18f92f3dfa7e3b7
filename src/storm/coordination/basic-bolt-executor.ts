/** Runs a basic bolt as a rich bolt: anchors its emits and acks its tuples. Source: BasicBoltExecutor of Storm 2.8. */
import type {
  BasicOutputCollector,
  Conf,
  IBasicBolt,
  OutputCollector,
  TopologyContext,
  Tuple,
  Values,
} from "../topology/index.ts";
import { ackWhenExecuted, failTuple } from "./acked-tuple.ts";
import { WrappingBolt } from "./wrapping-bolt.ts";

export class BasicBoltExecutor extends WrappingBolt<IBasicBolt> {
  private collector!: OutputCollector;

  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void | Promise<void> {
    this.collector = collector;
    return this.bolt.prepare(conf, context);
  }

  execute(tuple: Tuple): void | Promise<void> {
    try {
      return ackWhenExecuted(
        this.collector,
        tuple,
        this.bolt.execute(tuple, createAnchoredCollector(tuple, this.collector)),
      );
    } catch (thrown) {
      failTuple(this.collector, tuple, thrown);
      return undefined;
    }
  }
}

function createAnchoredCollector(tuple: Tuple, collector: OutputCollector): BasicOutputCollector {
  return {
    emit: (first: string | Values, second?: Values) =>
      typeof first === "string" ? collector.emit(first, tuple, second as Values) : collector.emit(tuple, first),
    emitDirect: (taskId: number, first: string | Values, second?: Values) =>
      typeof first === "string"
        ? collector.emitDirect(taskId, first, tuple, second as Values)
        : collector.emitDirect(taskId, tuple, first),
    resetTimeout: () => collector.resetTimeout(tuple),
    reportError: (error) => collector.reportError(error),
  };
}
