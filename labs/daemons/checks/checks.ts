/** The checks of this lab. While nimbus is dead, they can only look at the processes themselves. */
import {
  type CheckContext,
  describeNotRunning,
  formatProcess,
  type LabCluster,
  type Observation,
  pause,
  pluralize,
  type StepResult,
} from "storm-lab/lab";

export const topology = "words";
const expectedWorkers = 2;
/** Workers publish every second or two, so this is long enough to see growth. */
const growthMs = 6000;
const pollIntervalMs = 500;
const workersEnded = {
  reason: "worker-exited",
  en: "a worker has also exited. Run `storm-lab lab reset step`",
  zh: "但有 worker 也结束了。请输入 storm-lab lab reset step",
};

type Row = Awaited<ReturnType<LabCluster["listProcesses"]>>[number];

function filterRunning(rows: readonly Row[]): Row[] {
  return rows.filter(({ state }) => state === "running");
}

/** Returns the workers of this lab's topology, found by its id `words-1-1700000000`. */
function filterWorkers(rows: readonly Row[]): Row[] {
  return filterRunning(rows).filter(({ role, topology: id }) => role === "worker" && /^words-\d+-\d+$/.test(id ?? ""));
}

export async function listWorkerPids(cluster: LabCluster): Promise<string[]> {
  return filterWorkers(await cluster.listProcesses()).map(formatProcess);
}

/** Returns the node of each worker. */
export async function listWorkerAddresses(cluster: LabCluster): Promise<string[]> {
  return filterWorkers(await cluster.listProcesses()).map(({ node }) => node);
}

/** Returns how many words were counted during this call; 0: the topology is stalled. */
async function measureGrowth(cluster: LabCluster, [worker]: readonly Row[]): Promise<number> {
  if (worker === undefined) return 0;
  const { clock, timers } = cluster.context.runtime;
  const before = await cluster.sumPublished("counted", worker.topology ?? "");
  const endMs = clock.monotonicMs() + growthMs;
  let more = 0;
  while (more <= 0 && clock.monotonicMs() < endMs) {
    await pause(timers, pollIntervalMs);
    more = (await cluster.sumPublished("counted", worker.topology ?? "")) - before;
  }
  return Math.max(0, more);
}

export async function checkCounting({ cluster }: CheckContext): Promise<StepResult> {
  const workers = filterWorkers(await cluster.listProcesses());
  const more = await measureGrowth(cluster, workers);
  return {
    met: workers.length >= expectedWorkers && more > 0,
    expected: {
      en: 'topology "words" is running on 2 workers and counting words',
      zh: "words 在 2 个 worker 上运行并在计数",
    },
    seen: workers.length === 0 ? describeNotRunning(topology) : describeProgress(workers, more),
    where: "storm-lab list   storm-lab ps",
  };
}

export async function checkRunsWithoutNimbus(context: CheckContext): Promise<StepResult> {
  const rows = await context.cluster.listProcesses();
  const states = rows.filter(({ role }) => role === "nimbus").map(({ state }) => state);
  const isDead = !states.includes("running") && !states.includes("paused");
  const alive = states.includes("paused")
    ? { reason: "nimbus-paused", en: "nimbus is only paused; kill it instead", zh: "nimbus 只是暂停了：请杀掉它" }
    : { reason: "nimbus-running", en: "nimbus is still running", zh: "nimbus 还活着" };
  const life = isDead ? { en: "nimbus is down", zh: "nimbus 已经崩溃了" } : alive;
  const expected = { en: "nimbus is down, and the topology keeps counting words", zh: "nimbus 崩溃了，单词仍在计数" };
  return { ...(await checkStillCounting(context, "kill-nimbus", rows, isDead, life)), expected };
}

/** Checks that the topology keeps counting while a supervisor is dead, and nimbus no longer lists that supervisor. */
export async function checkRunsWithoutSupervisor(context: CheckContext): Promise<StepResult> {
  const rows = await context.cluster.listProcesses();
  const dead = listDeadSupervisors(rows).map(({ id }) => id);
  const { supervisors } = await context.cluster.ui.get("supervisor/summary");
  const all = rows.filter(({ role }) => role === "supervisor").length;
  const life =
    dead.length === 0
      ? { reason: "supervisors-running", en: "all supervisors are still running", zh: "所有 supervisor 都活着" }
      : {
          en: `down: ${dead.join(", ")}; nimbus lists ${supervisors.length} of ${all} supervisors`,
          zh: `已经崩溃了：${dead.join("、")}；nimbus 知道 ${all} 个中的 ${supervisors.length} 个`,
        };
  const isNoticed = dead.length > 0 && supervisors.length === all - dead.length;
  const expected = {
    en: "a supervisor is down, and its worker keeps running",
    zh: "一个 supervisor 崩溃了，它的 worker 继续运行",
  };
  if (dead.length === all) {
    const seen = {
      reason: "all-supervisors-down",
      en: "all supervisors are down, but the next step needs one. Run `storm-lab start supervisor2`",
      zh: "所有 supervisor 都崩溃了，但下一步还需要一个。请输入 storm-lab start supervisor2",
    };
    return { met: false, expected, seen, where: "storm-lab ps" };
  }
  return { ...(await checkStillCounting(context, "kill-supervisor", rows, isNoticed, life)), expected };
}

/** Checks that the same worker processes as before are still counting. */
async function checkStillCounting(
  { cluster, baselines }: CheckContext,
  step: string,
  rows: readonly Row[],
  isBroken: boolean,
  life: Observation,
): Promise<Omit<StepResult, "expected">> {
  const workers = filterWorkers(rows);
  const more = isBroken ? await measureGrowth(cluster, workers) : 0;
  const before = (baselines.get(step) ?? []) as readonly string[];
  const areSame = before.length > 0 && before.every((pid) => workers.map(formatProcess).includes(pid));
  const met = isBroken && areSame && more > 0;
  const { reason, en, zh } = areSame ? describeProgress(workers, more) : workersEnded;
  return {
    met,
    seen: isBroken ? { reason: reason, en: `${life.en}; ${en}`, zh: `${life.zh}；${zh}` } : life,
    where: "storm-lab ps   storm-lab logs words",
    ...(met ? { actual: "2" } : {}),
  };
}

export async function checkKnownAgain({ cluster, baselines }: CheckContext): Promise<StepResult> {
  const rows = await cluster.listProcesses();
  const expected = {
    en: 'nimbus is the leader again and lists topology "words"',
    zh: "nimbus 重新当选 leader，并且认得 words",
  };
  const where = "storm-lab list";
  if (filterRunning(rows).every(({ role }) => role !== "nimbus"))
    return {
      met: false,
      expected,
      seen: { reason: "nimbus-down", en: "nimbus is not running", zh: "没有 nimbus 在运行" },
      where,
    };
  const known = await cluster.findTopology(topology);
  if (known === null) {
    const seen = {
      reason: "topology-unknown",
      en: 'nimbus is running, but does not list topology "words"',
      zh: "nimbus 在运行，但不认得 words",
    };
    return { met: false, expected, seen, where };
  }
  const before = (baselines.get("back") ?? []) as readonly string[];
  const pids = filterWorkers(rows).map(formatProcess);
  const same = before.filter((pid) => pids.includes(pid)).length;
  const met = known.status === "ACTIVE" && filterWorkers(rows).every((worker) => worker.topology === known.id);
  return {
    met,
    expected,
    seen: {
      en: `topology "${known.id}" is ${known.status}; worker processes unchanged: ${same} of ${before.length}`,
      zh: `${known.id} 的状态是 ${known.status}，${before.length} 个 worker 中有 ${same} 个还是原来的进程`,
    },
    where,
    ...(met ? { actual: same === before.length ? "3" : "2" } : {}),
  };
}

/** Checks that all workers have moved to nodes with a running supervisor. */
export async function checkWorkersMoved({ cluster, baselines }: CheckContext): Promise<StepResult> {
  const rows = await cluster.listProcesses();
  const orphaned = listDeadSupervisors(rows).map(({ node }) => node);
  const workers = filterWorkers(rows);
  const before = (baselines.get("kill-workers") ?? []) as readonly string[];
  const left = before.filter((node) => orphaned.includes(node));
  const addresses = workers.map(({ id }) => id.replace("worker ", "")).join(", ");
  const isElsewhere = workers.every(({ node }) => !orphaned.includes(node));
  const haveMoved = left.length > 0 && isElsewhere && workers.length >= before.length;
  // A worker's process exists long before it processes tuples.
  const met = haveMoved && (await cluster.readPublished(workers[0]?.topology ?? "")).length >= before.length;
  const advice: Observation =
    orphaned.length === 0
      ? {
          reason: "supervisors-running",
          en: ". All supervisors are still running, so kill supervisor1 first",
          zh: "。所有 supervisor 都活着：请先杀掉 supervisor1",
        }
      : { en: "", zh: "" };
  return {
    met,
    isUnfinished: haveMoved && !met,
    expected: {
      en: "all workers are on nodes that have a running supervisor",
      zh: "所有 worker 都在有 supervisor 的节点上",
    },
    seen: haveMoved
      ? {
          en: `the workers moved away from ${left.join(", ")} and are now running on ${addresses}`,
          zh: `已从 ${left.join("、")} 搬走：${addresses}`,
        }
      : {
          reason: ["no-worker-moved", advice.reason],
          en: `no worker has moved; running workers: ${addresses || "none"}${advice.en}`,
          zh: `还没有 worker 搬走；正在运行：${addresses || "无"}${advice.zh}`,
        },
    where: "storm-lab ps",
    ...(met ? { actual: "3" } : {}),
  };
}

function listDeadSupervisors(rows: readonly Row[]): Row[] {
  return rows.filter(({ role, state }) => role === "supervisor" && state === "stopped");
}

function describeProgress(workers: readonly Row[], more: number): Observation {
  return {
    en: `${pluralize(workers.length, "worker")} counted ${pluralize(more, "more word")} during this check`,
    zh: `${workers.length} 个 worker，刚才又数了 ${more} 个单词`,
  };
}
