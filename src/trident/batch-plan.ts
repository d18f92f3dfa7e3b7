/** The plan that the coordinator records for each batch, and the batch interval derived from it. This code is pure. */

import type { BatchDescription } from "../connectors/index.ts";
import { findMax } from "../platform/base/index.ts";
import { type Conf, emitIntervalKey, isEmitIntervalSet } from "../storm/topology/index.ts";

/** The coordinator's decisions about a batch. A replay reuses the plan, so it closes the same windows. */
export interface BatchPlan {
  /** The batch's processing time; see `ProcessingTime`. */
  readonly processingMs: number;
  /** The limit that the sources were given. */
  readonly recordsMax: number;
  /** Each source's description of the batch, by stream id. */
  readonly sources: Readonly<Record<string, BatchDescription>>;
}

/** The placeholder plan for DRPC calls, and for transactions that have not been planned. */
export const noPlan: BatchPlan = { processingMs: 0, recordsMax: 0, sources: {} };

/** The minimum interval between batches while there is no backlog. On average, a record waits for half of it. */
const intervalMs = 75;
/** Small batches use a longer interval, because the fixed cost of a commit dominates their cost. */
const smallBatch = { records: 350, intervalMs: 300 };

/** Returns the record count of the largest source, because the limit applies to each source separately. */
export function countLargestSource({ sources }: BatchPlan): number {
  return findMax(
    Object.values(sources).map(({ records = 0 }) => records),
    0,
  );
}

/** Returns true if the batch reached the size limit and left a backlog. */
export function isFull({ sources }: BatchPlan): boolean {
  return Object.values(sources).some(({ records = 0, hasBacklog }) => records > 0 && hasBacklog === true);
}

/** Returns the minimum time between the start of this batch and the start of the next. */
export function getIntervalMs(plan: BatchPlan, conf: Conf): number {
  const configuredMs = conf[emitIntervalKey] as number;
  if (isEmitIntervalSet(conf)) return configuredMs;
  if (isFull(plan)) return 0;
  if (Object.values(plan.sources).some(({ records }) => records === undefined)) return configuredMs;
  return countLargestSource(plan) < smallBatch.records ? smallBatch.intervalMs : intervalMs;
}

/** Describes an empty batch of an exhausted source, based on `last`, the description of its last real batch. */
export function describeEmptyBatch(last: BatchDescription = {}): BatchDescription {
  return { ...last, ...(last.records !== undefined && { records: 0 }), hasBacklog: false };
}
