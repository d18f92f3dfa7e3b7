/** Emits batches of given tuples, for tests, labs and measurements. Source: FixedBatchSpout of Storm 2.8. */
import type { Conf, FieldList, TopologyContext, Values } from "../../storm/topology/index.ts";
import type { TridentCollector } from "../operations.ts";
import type { BatchCoordinator, Emitter, ITridentSpout, TransactionAttempt } from "./spout.ts";

/**
 * Emits batches of given tuples, for tests and experiments.
 *
 * @example
 * new FixedBatchSpout(["word"], 2, ["storm"], ["trident"], ["storm"]).setCycle(true);
 */
export class FixedBatchSpout implements ITridentSpout<null> {
  readonly componentKind = "trident-spout";
  readonly guarantee = "transactional";
  private readonly fields: FieldList;
  private readonly batchSize: number;
  private readonly outputs: readonly Values[];
  private isCycle = false;

  /** `batchSize`: the number of tuples in a batch; the last batch may have fewer. */
  constructor(fields: FieldList, batchSize: number, ...outputs: readonly Values[]) {
    this.fields = fields;
    this.batchSize = batchSize;
    this.outputs = outputs;
  }

  /** Sets whether the spout repeats its tuples forever. Default: false. */
  setCycle(isCycle: boolean): this {
    this.isCycle = isCycle;
    return this;
  }

  getOutputFields(): FieldList {
    return this.fields;
  }

  /** Limits the spout to one task, and with it the operations up to the first repartitioning. */
  getComponentConfiguration(): Conf {
    return { "topology.max.task.parallelism": 1 };
  }

  getCoordinator(): BatchCoordinator<null> {
    const { batches } = this;
    let latest = 0;
    return {
      isReady: (txid) => {
        latest = Math.max(latest, txid);
        return txid <= batches;
      },
      isExhausted: () => latest > batches,
      initializeTransaction: () => null,
      describeBatch: (_metadata, txid) => ({ hasBacklog: !this.isCycle && txid < batches }),
    };
  }

  /** Returns a task's emitter. The first task emits all tuples, and other tasks emit none. */
  getEmitter(_streamId: string, _conf: Conf, context: TopologyContext): Emitter<null> {
    const { batchSize, outputs, batches } = this;
    return {
      emitBatch: ({ txid }: TransactionAttempt, _metadata: null, collector: TridentCollector) => {
        if (context.thisTaskIndex > 0 || txid > batches) return;
        const count = Math.ceil(outputs.length / batchSize);
        const start = ((txid - 1) % count) * batchSize;
        for (const values of outputs.slice(start, start + batchSize)) collector.emit(values);
      },
    };
  }

  private get batches(): number {
    return this.isCycle ? Number.POSITIVE_INFINITY : Math.ceil(this.outputs.length / this.batchSize);
  }
}
