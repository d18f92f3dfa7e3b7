/** Finds out how many tuples each task has got, from the cluster's graph and the tasks' own counters. */

import { isSystemId } from "../../src/client/ui-picture.ts";
import type { Evidence, LabCluster } from "../engine/index.ts";

export interface Flow {
  readonly topologyId: string;
  /** How many tuples the spout has emitted on each stream. */
  readonly emitted: Readonly<Record<string, number>>;
  readonly readers: readonly Reader[];
}

/** A bolt and one stream that it reads. */
export interface Reader {
  readonly bolt: string;
  readonly stream: string;
  /** The name in Storm's REST API. */
  readonly grouping: string;
  /** Sorted by id. */
  readonly tasks: readonly ReaderTask[];
}

interface ReaderTask {
  readonly taskId: number;
  /** The worker's number. */
  readonly worker: number;
  readonly got: number;
  /** How many fruits of each kind the task has, as `BasketBolt` publishes it. */
  readonly basket: Readonly<Record<string, number>>;
}

/**
 * Returns null when no such topology runs. It also waits until every worker has reported, since the tasks of the others would look idle.
 */
export async function flowOf(cluster: LabCluster, name: string): Promise<Flow | null> {
  const running = await cluster.topology(name);
  if (running === null) return null;
  const [graph, published] = await Promise.all([cluster.ui.graph(running.id), cluster.published(running.id)]);
  if (published.length < running.workersTotal) return { topologyId: running.id, emitted: {}, readers: [] };
  const kept = Object.assign({}, ...published.flatMap(({ results }) => results.baskets ?? []));
  const tasks = published.flatMap((report, worker) => report.tasks.map((task) => ({ ...task, worker })));
  const tasksOf = (bolt: string) =>
    tasks
      .filter(({ componentId }) => componentId === bolt)
      .map(({ taskId, worker, executed }) => {
        return { taskId, worker, got: executed, basket: kept[`${bolt}, task ${taskId}`] ?? {} };
      })
      .sort((a, b) => a.taskId - b.taskId);
  const readers = Object.entries(graph).flatMap(([bolt, { ":inputs": inputs }]) =>
    inputs
      .filter((input) => !isSystemId(bolt) && !isSystemId(input[":component"]))
      .map((input) => ({
        bolt,
        stream: input[":stream"],
        grouping: input[":grouping"],
        tasks: tasksOf(bolt),
      })),
  );
  return {
    topologyId: running.id,
    emitted: tasks.find(({ kind }) => kind === "spout")?.emittedByStream ?? {},
    readers,
  };
}

export function total({ tasks }: Reader): number {
  return tasks.reduce((sum, { got }) => sum + got, 0);
}

export function workersReached({ tasks }: Reader): number {
  return new Set(tasks.flatMap(({ worker, got }) => (got > 0 ? [worker] : []))).size;
}

/** True when several tasks read the stream, and one has everything. */
export function allInOneTask({ tasks, stream }: Reader, emitted: Flow["emitted"]): boolean {
  const busy = tasks.filter(({ got }) => got > 0);
  return tasks.length > 1 && busy.length === 1 && busy[0]?.got === emitted[stream];
}

export function spread(...readers: readonly Reader[]): Evidence["seen"] {
  return inBoth(readers.map((reader) => line(reader, ({ got }) => String(got))).join("; "));
}

/** Works like `spread`, and shows the kinds of fruit. */
export function baskets(reader: Reader): Evidence["seen"] {
  const kinds = ({ basket }: ReaderTask) => Object.entries(basket).map(([kind, count]) => `${count} ${kind}`);
  return inBoth(line(reader, (task) => kinds(task).join(" + ") || "0"));
}

function line({ bolt, tasks }: Reader, what: (task: ReaderTask) => string): string {
  return `${bolt}: ${tasks.map((task) => `task ${task.taskId} → ${what(task)}`).join(", ")}`;
}

/** Names and numbers are the same in every language. */
function inBoth(text: string): Evidence["seen"] {
  return { en: text, zh: text };
}
