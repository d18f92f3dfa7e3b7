/** Adds up counters over windows and streams, and computes averages weighted by counts. */

import type { BoltStats, GlobalStreamId } from "../../../platform/wire/thrift/index.ts";
import { isSystemId } from "../../topology/index.ts";

/** A bolt's statistics, keyed by input stream. */
type Inputs<T> = readonly (readonly [GlobalStreamId, T])[];

/** Storm's windows, in seconds, and everything since the start. */
export const windows = ["600", "10800", "86400", ":all-time"] as const;
/** The window over which capacity is computed. */
const capacityWindow = "600";

/** Adds up the emitted or transferred tuples of one window. `includeSys` includes system streams. */
export function sumStreams(streams: ReadonlyMap<string, number> | undefined, includeSys: boolean): number {
  let sum = 0;
  for (const [stream, count] of streams ?? []) if (includeSys || !isSystemId(stream)) sum += count;
  return sum;
}

export function sumInputs(inputs: Inputs<number> | undefined): number {
  let sum = 0;
  for (const [, count] of inputs ?? []) sum += count;
  return sum;
}

/** Returns the total time in ms: each stream's average times its count. */
export function sumWeightedStreams(
  averages: ReadonlyMap<string, number> | undefined,
  counts: ReadonlyMap<string, number> | undefined,
): number {
  let total = 0;
  for (const [stream, average] of averages ?? []) total += average * (counts?.get(stream) ?? 0);
  return total;
}

export function sumWeightedInputs(averages: Inputs<number> | undefined, counts: Inputs<number> | undefined): number {
  const countByInput = new Map((counts ?? []).map(([input, count]) => [formatInputName(input), count]));
  let total = 0;
  for (const [input, average] of averages ?? []) total += average * (countByInput.get(formatInputName(input)) ?? 0);
  return total;
}

/** Returns 0 when nothing was counted. */
export function average(total: number, count: number): number {
  return count > 0 ? total / count : 0;
}

/**
 * Returns the share of time in which the executor was busy, over the last ten minutes, or over its uptime if that is
 * shorter.
 */
export function computeCapacity({ execute_ms_avg, executed }: BoltStats, uptimeSecs: number): number {
  const busyMs = sumWeightedInputs(execute_ms_avg.get(capacityWindow), executed.get(capacityWindow));
  return average(busyMs, Math.min(uptimeSecs, Number(capacityWindow)) * 1000);
}

export function formatInputName({ componentId, streamId }: GlobalStreamId): string {
  return JSON.stringify([componentId, streamId]);
}
