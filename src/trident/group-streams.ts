/** Names the streams between Trident's components. Source of the idea: MasterBatchCoordinator of Storm 2.8. */
import { chunkStreamPrefix, type OutputFieldsDeclarer } from "../storm/topology/index.ts";
import type { SegmentPlan } from "./plan/segment-plan.ts";

/** Returns the control stream ids of a batch group, such as `bg0`. */
export function groupStreams(group: string) {
  return {
    /** A batch begins: the sources emit their parts of it. */
    batch: `$batch-${group}`,
    /** The batch has been processed, and all earlier ones are committed. */
    commit: `$commit-${group}`,
    /** The batch was committed, and will not be replayed. */
    success: `$success-${group}`,
    /** Carries the number of tuples of a batch that the sender has sent to the receiving task, and `Batch.activity`. */
    report: `$coord-${group}`,
  };
}

/** Names the direct stream that carries the tuples of `streamId` in chunks. */
export function toChunkStream(streamId: string): string {
  return `${chunkStreamPrefix}${streamId}`;
}

/** Declares a component's streams: its tuples, and the reports that count them. */
export function declareStreams({ steps, groups }: SegmentPlan, declarer: OutputFieldsDeclarer): void {
  for (const { fields, outputs } of steps) {
    for (const { streamId, chunksTo } of outputs) {
      declarer.declareStream(streamId, ["$txid", "$attempt", ...fields]);
      if (chunksTo !== null)
        declarer.declareStream(toChunkStream(streamId), true, ["$txid", "$attempt", "keys", "values"]);
    }
  }
  for (const { name, targets } of groups)
    if (targets.length > 0)
      declarer.declareStream(groupStreams(name).report, true, ["$txid", "$attempt", "count", "emitters"]);
}
