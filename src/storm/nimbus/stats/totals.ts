/**
 * Sums the counters of executors, streams or inputs over one window, and converts them to the structs for Storm's UI.
 */
import type { ComponentAggregateStats, ExecutorStats } from "../../../platform/wire/thrift/index.ts";
import { average, sumInputs, sumStreams, sumWeightedInputs, sumWeightedStreams } from "./sums.ts";

export interface Totals {
  executors: number;
  tasks: number;
  emitted: number;
  transferred: number;
  acked: number;
  failed: number;
  executed: number;
  executeMs: number;
  processMs: number;
  completeMs: number;
  /** The capacity of the busiest executor. */
  capacity: number;
}

export function createEmptyTotals(): Totals {
  return {
    executors: 0,
    tasks: 0,
    emitted: 0,
    transferred: 0,
    acked: 0,
    failed: 0,
    executed: 0,
    executeMs: 0,
    processMs: 0,
    completeMs: 0,
    capacity: 0,
  };
}

/** Adds `more` to `sum`. */
export function addCounted(sum: Totals, more: Partial<Totals>): void {
  for (const key of Object.keys(more) as (keyof Totals)[]) {
    const value = more[key] ?? 0;
    sum[key] = key === "capacity" ? Math.max(sum.capacity, value) : sum[key] + value;
  }
}

/** Returns what one executor counted in one window. */
export function getWindowTotals(stats: ExecutorStats, window: string, includeSys: boolean): Partial<Totals> {
  const sent = {
    emitted: sumStreams(stats.emitted.get(window), includeSys),
    transferred: sumStreams(stats.transferred.get(window), includeSys),
  };
  const { bolt, spout } = stats.specific;
  if (bolt !== undefined) {
    const executed = bolt.executed.get(window);
    return {
      ...sent,
      acked: sumInputs(bolt.acked.get(window)),
      failed: sumInputs(bolt.failed.get(window)),
      executed: sumInputs(executed),
      executeMs: sumWeightedInputs(bolt.execute_ms_avg.get(window), executed),
      processMs: sumWeightedInputs(bolt.process_ms_avg.get(window), executed),
    };
  }
  const acked = spout?.acked.get(window);
  return {
    ...sent,
    acked: sumStreams(acked, true),
    failed: sumStreams(spout?.failed.get(window), true),
    completeMs: sumWeightedStreams(spout?.complete_ms_avg.get(window), acked),
  };
}

export function toSpoutAggregate(counted: Totals): ComponentAggregateStats {
  const complete_latency_ms = average(counted.completeMs, counted.acked);
  return { type: "SPOUT", common_stats: toCommonStats(counted), specific_stats: { spout: { complete_latency_ms } } };
}

export function toBoltAggregate(counted: Totals): ComponentAggregateStats {
  const bolt = {
    execute_latency_ms: average(counted.executeMs, counted.executed),
    process_latency_ms: average(counted.processMs, counted.executed),
    executed: counted.executed,
    capacity: counted.capacity,
  };
  return { type: "BOLT", common_stats: toCommonStats(counted), specific_stats: { bolt } };
}

function toCommonStats(counted: Totals): NonNullable<ComponentAggregateStats["common_stats"]> {
  const { emitted, transferred, acked, failed } = counted;
  return { num_executors: counted.executors, num_tasks: counted.tasks, emitted, transferred, acked, failed };
}
