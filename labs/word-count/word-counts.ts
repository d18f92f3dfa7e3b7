/** Finds what a running word count has read and counted, in either language. */

import { type LabCluster, parsePrintedCounts } from "storm-lab/lab";
import type { UiTopology } from "../../src/storm/client/index.ts";

export interface WordCounts {
  /** The word counts of each counting task. */
  readonly counts: readonly Readonly<Record<string, number>>[];
  readonly linesRead: number;
  /** Whether every spout task has reported its counters, and has begun to read unless it has nothing to read. */
  readonly isComplete: boolean;
}

/** If a spout emits nothing for this long after activation, the check assumes that it has nothing to read. */
const silentSecs = 30;

export async function readCounts(cluster: LabCluster, running: UiTopology): Promise<WordCounts> {
  if (await cluster.isJava(running.id)) return readJavaCounts(cluster, running);
  const published = await cluster.readPublished(running.id);
  const spouts = published.flatMap(({ tasks }) => tasks.filter(({ kind }) => kind === "spout"));
  // On a busy machine, a task may report its counters before its file has opened.
  const isSettled = running.workers.every(({ uptimeSeconds }) => uptimeSeconds > silentSecs);
  const begun = spouts.filter(({ emitted }) => emitted > 0 || isSettled);
  return {
    counts: published.flatMap(({ results }) => (results.counts ?? []) as Record<string, number>[]),
    linesRead: spouts.reduce((sum, { emitted }) => sum + emitted, 0),
    isComplete: begun.length === running.spouts.reduce((sum, { tasks }) => sum + tasks, 0),
  };
}

async function readJavaCounts(cluster: LabCluster, running: UiTopology): Promise<WordCounts> {
  const { id, spouts } = running;
  const logs = (await cluster.readWorkerLogs(running)).map(({ text }) => text);
  const activations = new Map(logs.flatMap(parseActivations));
  const hasBegun = (executor: { readonly id: string; readonly emitted: number; readonly uptimeSeconds: number }) =>
    executor.emitted > 0 ||
    executor.uptimeSeconds > (activations.get(Number(/\d+/.exec(executor.id))) ?? Infinity) + silentSecs;
  const pages = await Promise.all(
    spouts.map(({ spoutId }) => cluster.ui.getComponent(id, spoutId, { query: { sys: "true" } })),
  );
  return {
    counts: parsePrintedCounts(logs.join("\n")),
    linesRead: pages
      .flatMap(({ outputStats }) => outputStats.filter(({ stream }) => stream === "default"))
      .reduce((sum, { emitted }) => sum + emitted, 0),
    isComplete: pages.every(({ executors, executorStats }) => executorStats.filter(hasBegun).length === executors),
  };
}

/** Returns how long after its worker's start each spout task was activated. That is minutes on a busy machine. */
function parseActivations(log: string): [task: number, seconds: number][] {
  const launch = [...log.matchAll(/^(\S+ \S+) .*Launching worker for/gm)].at(-1);
  if (launch === undefined) return [];
  return [...log.slice(launch.index).matchAll(/^(\S+ \S+) .*Activating spout \S+:\[?(\d+)/gm)].map(
    ([, time = "", task]) => [Number(task), (Date.parse(time) - Date.parse(launch[1] ?? "")) / 1000],
  );
}
