/** Finds out how many tuples each task has received, from the cluster's graph and the tasks' own counters. */

import type { LabCluster, StepResult, UiTopology } from "storm-lab/lab";

export interface Flow {
  readonly topologyId: string;
  /** How many tuples the spout has emitted on each stream. */
  readonly emitted: Readonly<Record<string, number>>;
  readonly readers: readonly Reader[];
  /** True if a worker has started so recently that fruits and counters may still be on their way. */
  readonly isYoung: boolean;
}

/** The time from a worker's start until all fruits are counted, with a margin for a busy machine. */
const youngSecs = 15;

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
 * Reads the tuple counts. Returns null if the topology is not running. Requires a report from every worker, because
 * unreported tasks would look idle.
 */
export async function readFlow(cluster: LabCluster, name: string): Promise<Flow | null> {
  const running = await cluster.findTopology(name);
  if (running === null) return null;
  const readCounts = (await cluster.isJava(running.id)) ? readJavaCounts : readPublishedCounts;
  const [inputs, counts] = await Promise.all([cluster.readInputs(running.id), readCounts(cluster, running)]);
  const isYoung = running.workers.some(({ uptimeSeconds }) => uptimeSeconds < youngSecs);
  if (counts === null) return { topologyId: running.id, emitted: {}, readers: [], isYoung };
  const readers = inputs.map(({ bolt, stream, grouping }) => ({
    bolt,
    stream,
    grouping,
    tasks: counts.tasks.filter((task) => task.bolt === bolt).sort((a, b) => a.taskId - b.taskId),
  }));
  return { topologyId: running.id, emitted: counts.emitted, readers, isYoung };
}

interface Counts extends Pick<Flow, "emitted"> {
  readonly tasks: readonly (ReaderTask & { readonly bolt: string })[];
}

async function readPublishedCounts(cluster: LabCluster, running: UiTopology): Promise<Counts | null> {
  const published = await cluster.readPublished(running.id);
  if (published.length < running.workersTotal) return null;
  const kept = Object.assign({}, ...published.flatMap(({ results }) => results.baskets ?? []));
  const tasks = published.flatMap((report, worker) => report.tasks.map((task) => ({ ...task, worker })));
  return {
    emitted: tasks.find(({ kind }) => kind === "spout")?.emittedByStream ?? {},
    tasks: tasks.map(({ componentId: bolt, taskId, worker, executed }) => {
      return { bolt, taskId, worker, got: executed, basket: kept[`${bolt}, task ${taskId}`] ?? {} };
    }),
  };
}

/** A Java bolt publishes nothing. It prints a line for each fruit, such as `near, task 4: banana 13`. */
async function readJavaCounts(cluster: LabCluster, running: UiTopology): Promise<Counts | null> {
  const { id, spouts, bolts, workers } = running;
  const pages = await Promise.all(spouts.map(({ spoutId }) => cluster.ui.getComponent(id, spoutId)));
  const streams = pages.flatMap(({ outputStats }) => outputStats).filter(({ stream }) => !stream.startsWith("__"));
  const printed = [...(await cluster.readTopologyLog(running)).matchAll(/, task (\d+): (\S+) \S+$/gm)];
  const readTasks = async ({ boltId: bolt }: UiTopology["bolts"][number]) =>
    (await cluster.ui.getComponent(id, bolt)).executorStats.map(({ id: range, host, port }) => {
      // In this lab each executor has one task.
      const taskId = Number(/\d+/.exec(range)?.[0]);
      const kinds = printed.flatMap(([, task, kind = ""]) => (Number(task) === taskId ? [kind] : []));
      const basket = Object.fromEntries(
        [...Map.groupBy(kinds, (kind) => kind)].map(([kind, all]) => [kind, all.length]),
      );
      const worker = workers.findIndex((each) => each.host === host && each.port === port);
      return { bolt, taskId, worker, got: kinds.length, basket };
    });
  const tasks = (await Promise.all(bolts.map(readTasks))).flat();
  if (tasks.length < bolts.reduce((sum, { executors }) => sum + executors, 0)) return null;
  return { emitted: Object.fromEntries(streams.map(({ stream, emitted }) => [stream, emitted])), tasks };
}

export function countTuples({ tasks }: Reader): number {
  return tasks.reduce((sum, { got }) => sum + got, 0);
}

export function countWorkersReached({ tasks }: Reader): number {
  return new Set(tasks.flatMap(({ worker, got }) => (got > 0 ? [worker] : []))).size;
}

/** Returns whether several tasks read the stream, but one of them received all tuples. */
export function isAllInOneTask({ tasks, stream }: Reader, emitted: Flow["emitted"]): boolean {
  const busy = tasks.filter(({ got }) => got > 0);
  return tasks.length > 1 && busy.length === 1 && busy[0]?.got === emitted[stream];
}

export function describeSpread(...readers: readonly Reader[]): StepResult["seen"] {
  return toText(readers.map((reader) => formatReader(reader, ({ got }) => String(got))).join("; "));
}

/** Works like `describeSpread`, and shows the kinds of fruit. */
export function describeBaskets(reader: Reader): StepResult["seen"] {
  const listKinds = ({ basket }: ReaderTask) => Object.entries(basket).map(([kind, count]) => `${count} ${kind}`);
  return toText(formatReader(reader, (task) => listKinds(task).join(" + ") || "0"));
}

function formatReader({ bolt, tasks }: Reader, what: (task: ReaderTask) => string): string {
  return `${bolt}: ${tasks.map((task) => `task ${task.taskId} → ${what(task)}`).join(", ")}`;
}

/** Wraps text that needs no translation, such as names and numbers. */
function toText(text: string): StepResult["seen"] {
  return { en: text, zh: text };
}
