/** What the coordinator records about a batch besides its metadata, and the pace that follows. This code is pure. */
import { findMax } from "../../platform/base/index.ts";
import { type Conf, emitIntervalKey, isEmitIntervalSet } from "../../storm/topology/index.ts";
import type { BatchDescription } from "../connectors/index.ts";

/** A replay has the same plan, so it closes the same windows. */
export interface BatchPlan {
  /** See `ProcessingTime`. */
  readonly processingMs: number;
  /** The limit that the sources were given. */
  readonly recordsMax: number;
  /** By the ids of their streams. */
  readonly sources: Readonly<Record<string, BatchDescription>>;
}

/** Stands in for the plan of a DRPC call, and of a batch that an earlier version has recorded. */
export const noPlan: BatchPlan = { processingMs: 0, recordsMax: 0, sources: {} };

/** While the stream keeps up, a batch begins at most this often. A result waits half of it. */
const intervalMs = 75;
/** A smaller batch costs mostly its commit, so a longer interval follows it. */
const smallBatch = { records: 350, intervalMs: 300 };

/** Returns the records of the largest source, since each has the whole limit. */
export function countRecords({ sources }: BatchPlan): number {
  return findMax(
    Object.values(sources).map(({ records = 0 }) => records),
    0,
  );
}

/** Returns true if the limit has cut the batch off. */
export function isFull({ sources }: BatchPlan): boolean {
  return Object.values(sources).some(({ records = 0, hasBacklog }) => records > 0 && hasBacklog === true);
}

/** Returns the least time from the start of this batch to that of the next. */
export function getIntervalMs(plan: BatchPlan, conf: Conf): number {
  const configuredMs = conf[emitIntervalKey] as number;
  if (isEmitIntervalSet(conf)) return configuredMs;
  if (isFull(plan)) return 0;
  if (Object.values(plan.sources).some(({ records }) => records === undefined)) return configuredMs;
  return countRecords(plan) < smallBatch.records ? smallBatch.intervalMs : intervalMs;
}

/** Describes an exhausted source's part of an empty batch. `last`: what it says of its last batch now. */
export function describeEmptyBatch(last: BatchDescription = {}): BatchDescription {
  return { ...last, ...(last.records !== undefined && { records: 0 }), hasBacklog: false };
}
