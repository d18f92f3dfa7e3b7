/**
 * Derives a topology's threads from executor statistics, and finds bolts limited by one CPU core. This code is pure.
 */
import { compareText, quoteTypedArg } from "../../base/index.ts";
import type { ExecutorSummary, TopologyInfo } from "./storm/topology-info.ts";

export interface WorkerThreadInfo {
  readonly host: string;
  readonly port: number;
  /** The thread's index in its worker, starting at 0. */
  readonly thread: number;
  readonly busyPercent: number;
  /** The number of executors of each of the user's components. */
  readonly executors: Readonly<Record<string, number>>;
}

export interface Bottleneck {
  readonly component: string;
  /** The command that gives the bolt more cores, or null if it needs more tasks and must be resubmitted. */
  readonly command: string | null;
}

/** The utilization at which a thread counts as saturated. */
const fullPercent = 85;
/** The minimum execute time at which the worker considers a separate thread worthwhile for a bolt. */
const computingMsMin = 0.25;

/** Lists the workers' threads. Empty on Apache Storm, which does not report them. */
export function listWorkerThreads({ executors }: TopologyInfo): WorkerThreadInfo[] {
  return groupByThread(executors)
    .map((together) => {
      const [{ host, port, stats }] = together;
      const own = Map.groupBy(
        together.filter(({ component_id }) => !component_id.startsWith("__")),
        (each) => each.component_id,
      );
      return {
        host,
        port,
        thread: stats?.thread?.number ?? 0,
        busyPercent: stats?.thread?.busy_percent ?? 0,
        executors: Object.fromEntries([...own].map(([id, { length }]) => [id, length])),
      };
    })
    .sort((a, b) => compareText(a.host, b.host) || a.port - b.port || a.thread - b.thread);
}

/** Returns the busiest bolt of each saturated thread whose worker has an unused core. */
export function findBottlenecks(info: TopologyInfo): Bottleneck[] {
  const found = new Map<string, Bottleneck>();
  const threads = listWorkerThreads(info);
  for (const together of groupByThread(info.executors)) {
    const [{ host, port, stats }] = together;
    const { busy_percent: busy = 0, cores = 0 } = stats?.thread ?? {};
    const used = threads.filter((each) => each.host === host && each.port === port).length;
    const computing = together
      .filter((each) => getComputingMs(each) > 0)
      .sort((a, b) => getComputingMs(b) - getComputingMs(a));
    const component = computing[0]?.component_id;
    if (busy < fullPercent || used >= cores || component === undefined) continue;
    const all = info.executors.filter(({ component_id }) => component_id === component);
    const tasks = all.reduce((sum, { executor_info: { task_start, task_end } }) => sum + task_end - task_start + 1, 0);
    const rebalance = `storm-lab rebalance ${quoteTypedArg(info.name)} -w 0`;
    const moreThreads = `${rebalance} -c storm-lab.worker.threads=${cores}`;
    const moreExecutors = `${rebalance} -e ${quoteTypedArg(`${component}=${Math.min(tasks, all.length * cores)}`)}`;
    let command: string | null = null;
    if (computing.length > 1) command = moreThreads;
    else if (tasks > all.length) command = moreExecutors;
    found.set(component, { component, command });
  }
  return [...found.values()];
}

function groupByThread(executors: readonly ExecutorSummary[]): [ExecutorSummary, ...ExecutorSummary[]][] {
  const reported = executors.filter(({ stats }) => stats?.thread !== undefined);
  const groups = Map.groupBy(reported, ({ host, port, stats }) => `${host} ${port} ${stats?.thread?.number}`);
  return [...groups.values()] as [ExecutorSummary, ...ExecutorSummary[]][];
}

/**
 * Returns a bolt's execute time in the last ten minutes, counting only inputs that average `computingMsMin` or more.
 */
function getComputingMs({ stats }: ExecutorSummary): number {
  const bolt = stats?.specific.bolt;
  const executed = bolt?.executed.get("600") ?? [];
  return (bolt?.execute_ms_avg.get("600") ?? []).reduce((sum, [input, meanMs]) => {
    const [, calls = 0] =
      executed.find(([each]) => each.componentId === input.componentId && each.streamId === input.streamId) ?? [];
    return sum + (meanMs < computingMsMin ? 0 : meanMs * calls);
  }, 0);
}
