/** The word count in micro-batches, each of which counts once. java/trident.java has the same for Apache Storm. */
import type { FieldList, StormTopology, TopologyContext } from "storm-lab";
import {
  type BatchCoordinator,
  Count,
  type Emitter,
  type ITridentSpout,
  MemoryMapStateFactory,
  type TridentCollector,
  TridentTopology,
} from "storm-lab/trident";
import { Meter } from "./meter.ts";
import type { TopologyOptions } from "./options.ts";
import { createRows } from "./rows.ts";

const batchSize = 10_000;

export function buildTridentWordCount(options: TopologyOptions): StormTopology {
  const topology = new TridentTopology();
  topology
    .newStream<"row">("rows", new RowBatchSpout(options))
    .parallelismHint(options.workers)
    .each(
      ["row"],
      (tuple, collector) => {
        for (const word of tuple.getString(0).split(" ")) collector.emit([word]);
      },
      ["word"],
    )
    .groupBy(["word"])
    .persistentAggregate(new MemoryMapStateFactory<number>("counts"), ["word"], new Count(), ["count"])
    .parallelismHint(2);
  return topology.build();
}

class RowBatchSpout implements ITridentSpout<null> {
  readonly componentKind = "trident-spout";
  readonly guarantee = "transactional";
  private readonly options: TopologyOptions;

  constructor(options: TopologyOptions) {
    this.options = options;
  }

  getOutputFields(): FieldList {
    return ["row"];
  }

  getCoordinator(): BatchCoordinator<null> {
    return { initializeTransaction: () => null };
  }

  getEmitter(_streamId: string, _conf: unknown, context: TopologyContext): Emitter<null> {
    const { folder, shape } = this.options;
    const rows = createRows(shape);
    const meter = new Meter(folder, `spout-${context.thisTaskId}`);
    return {
      emitBatch: (_transaction, _metadata, collector: TridentCollector) => {
        for (let index = 0; index < batchSize; index++) collector.emit(rows(index));
      },
      success: () => meter.recordTuples(batchSize),
      close: () => meter.close(),
    };
  }
}
