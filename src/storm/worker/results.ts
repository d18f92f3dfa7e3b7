/** Merges what tasks publish, over all tasks and workers. */
import { aggregateMetrics, type ComponentMetrics, type TaskMetrics } from "../executor/index.ts";
import { mergeByName, type ResultValue, toResultValue } from "../results/values.ts";
import type { Published } from "../topology/index.ts";

/** The published values and counters of one worker, as plain data. */
export interface WorkerReport {
  readonly results: Readonly<Record<string, readonly ResultValue[]>>;
  readonly tasks: readonly TaskMetrics[];
}

/** The results and counters of a topology that ran without a cluster. */
export interface TopologyReport {
  /** The merged value of each published name. */
  readonly results: Readonly<Record<string, ResultValue>>;
  /** The counters of each component, over all its tasks. */
  readonly components: Readonly<Record<string, ComponentMetrics>>;
}

export function createWorkerReport(
  results: ReadonlyMap<string, readonly Published[]>,
  tasks: readonly TaskMetrics[],
): WorkerReport {
  const plain = [...results].map(([name, values]): [string, ResultValue[]] => [name, values.map(toResultValue)]);
  return { results: Object.fromEntries(plain), tasks };
}

/** Makes one report of those of a worker's threads. */
export function joinReports(reports: readonly WorkerReport[]): WorkerReport {
  const named = Map.groupBy(
    reports.flatMap(({ results }) => Object.entries(results)),
    ([name]) => name,
  );
  const results = [...named].map(([name, entries]) => [name, entries.flatMap(([, values]) => values)] as const);
  return { results: Object.fromEntries(results), tasks: reports.flatMap(({ tasks }) => tasks) };
}

export function mergeReports(reports: readonly WorkerReport[], uptimeMs: number): TopologyReport {
  const results = mergeByName(reports.map((report) => report.results));
  const tasks = reports.flatMap((report) => report.tasks);
  return { results, components: aggregateMetrics(tasks, uptimeMs) };
}
