/** Adds up the counters of each component. This code is pure. */
import type { ExecutorSummary } from "../../platform/wire/thrift/index.ts";
import { isSystemId } from "../topology/topology-id.ts";

export interface TupleCounts {
  readonly id: string;
  readonly isSpout: boolean;
  readonly executors: readonly ExecutorSummary[];
  /** The ids of the components from which a bolt has received tuples. */
  readonly inputs: readonly string[];
  readonly executed: number;
  readonly acked: number;
  readonly failed: number;
  /** How many of a spout's failed tuples have timed out. Null for Java workers, which do not tell. */
  readonly timedOut: number | null;
  /** The highest mean latency of any executor: complete latency for a spout, process latency for a bolt. */
  readonly latencyMs: number;
  /** The highest share of its time that an executor has spent in `execute`. */
  readonly capacity: number;
  readonly window: StatsWindow;
  /** The time that the counters cover. */
  readonly seconds: number;
}

/** The statistics windows that the rules use: the last ten minutes (Storm's shortest window), and all time. */
type StatsWindow = "600" | ":all-time";

/** Omits Storm's own components and streams, such as ackers and ticks. */
export function countTuples(executors: readonly ExecutorSummary[], window: StatsWindow): TupleCounts[] {
  const reporting = executors.filter(({ component_id, stats }) => stats !== undefined && !isSystemId(component_id));
  return [
    ...Map.groupBy(
      reporting.map((each) => countExecutor(each, window)),
      ({ id }) => id,
    ).values(),
  ].map((same) => same.reduce(add));
}

export function countExecutor(executor: ExecutorSummary, window: StatsWindow): TupleCounts {
  const { spout, bolt } = executor.stats?.specific ?? {};
  const seconds = Math.max(1, window === "600" ? Math.min(600, executor.uptime_secs) : executor.uptime_secs);
  const ofSpout = (key: keyof NonNullable<typeof spout>) => [...(spout?.[key].get(window)?.values() ?? [])];
  const byInput = (key: keyof NonNullable<typeof bolt>) =>
    (bolt?.[key].get(window) ?? []).filter(([{ streamId }]) => !isSystemId(streamId));
  const ofBolt = (key: keyof NonNullable<typeof bolt>) => byInput(key).map(([, value]) => value);
  const meansMs = new Map(byInput("execute_ms_avg").map(([input, meanMs]) => [JSON.stringify(input), meanMs]));
  const busyMs = sum(byInput("executed").map(([input, count]) => count * (meansMs.get(JSON.stringify(input)) ?? 0)));
  return {
    id: executor.component_id,
    isSpout: spout !== undefined,
    executors: [executor],
    inputs: byInput("executed").map(([{ componentId }]) => componentId),
    executed: sum(ofBolt("executed")),
    acked: sum([...ofSpout("acked"), ...ofBolt("acked")]),
    failed: sum([...ofSpout("failed"), ...ofBolt("failed")]),
    timedOut: executor.stats?.timed_out?.get(window) ?? null,
    latencyMs: Math.max(0, ...ofSpout("complete_ms_avg"), ...ofBolt("process_ms_avg")),
    capacity: busyMs / (seconds * 1000),
    window,
    seconds,
  };
}

/**
 * Returns the bolts that have received tuples from this component, directly or through others. The nearest is first.
 */
export function listDownstream(source: TupleCounts, all: readonly TupleCounts[]): TupleCounts[] {
  const found = new Set([source]);
  for (const { id } of found) for (const each of all) if (each.inputs.includes(id)) found.add(each);
  return [...found].slice(1);
}

function add(a: TupleCounts, b: TupleCounts): TupleCounts {
  return {
    ...a,
    executors: [...a.executors, ...b.executors],
    inputs: [...new Set([...a.inputs, ...b.inputs])],
    executed: a.executed + b.executed,
    acked: a.acked + b.acked,
    failed: a.failed + b.failed,
    timedOut: a.timedOut === null ? b.timedOut : a.timedOut + (b.timedOut ?? 0),
    latencyMs: Math.max(a.latencyMs, b.latencyMs),
    capacity: Math.max(a.capacity, b.capacity),
    seconds: Math.max(a.seconds, b.seconds),
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
