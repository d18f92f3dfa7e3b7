/** Runs Trident topologies to their end on virtual time. */

import { writeJson } from "../../../src/platform/base/index.ts";
import type { Values } from "../../../src/storm/topology/index.ts";
import { FixedBatchSpout, type ITridentSpout, type Stream, TridentTopology } from "../../../src/trident/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";

export const quick = { "topology.trident.batch.emit.interval.millis": 1, "topology.workers": 2 };

/** Runs the stream that `make` builds, and returns its tuples in any order. */
export async function collectOutput(
  make: (topology: TridentTopology) => Stream,
  conf = {},
): Promise<readonly Values[]> {
  const topology = new TridentTopology();
  const seen: Values[] = [];
  make(topology).peek(({ values }) => seen.push(values));
  const cluster = new VirtualCluster();
  await cluster.complete(topology.build(), { ...quick, ...conf });
  return seen.sort((a, b) => (writeJson(a) < writeJson(b) ? -1 : 1));
}

/** Makes a spout whose tasks each emit their index, in each of `batches` batches. */
export function createIndexSpout(batches: number): ITridentSpout<null> {
  const fixed = new FixedBatchSpout(["index"], 1, ...Array.from({ length: batches }, () => [0]));
  return {
    componentKind: "trident-spout",
    guarantee: "transactional",
    getOutputFields: () => ["index"],
    getCoordinator: () => fixed.getCoordinator(),
    getEmitter: (_streamId, _conf, context) => ({
      emitBatch: (_transaction, _metadata, collector) => collector.emit([context.thisTaskIndex]),
    }),
  };
}

/** Makes a spout. Each list is a batch. */
export function createBatchSpout(fields: readonly string[], ...lists: readonly (readonly Values[])[]): FixedBatchSpout {
  const size = lists[0]?.length ?? 1;
  return new FixedBatchSpout(fields, size, ...lists.flat());
}
