/**
 * Workers, executors and tasks: what a rebalance can change, what it cannot change,
 * and what too few slots look like.
 */

import {
  type Action,
  type Check,
  type CheckContext,
  type ClusterLab,
  describeNotRunning,
  describeScheduling,
  formatProcess,
  type LabCluster,
  type Observation,
  pluralize,
  type StepResult,
  type StepVerdict,
  withJava,
} from "storm-lab/lab";
import { inJava } from "./checks/in-java.ts";
import { mistakes } from "./checks/mistakes.ts";
import { checkShop, provideLoad, shop } from "./checks/shop.ts";

type RunningTopology = NonNullable<Awaited<ReturnType<LabCluster["findTopology"]>>>;

const topology = "parallelism";
const second = "second";
const primes = "primes";
const submit = ["submit", "topology.ts"];
const rebalance = (...args: readonly string[]): Action => ["rebalance", topology, ...args, "-w", "0"];
const whereToLook = "storm-lab status   storm-lab list   storm-lab open";
const expectedTasks = 8;

const inTypeScript: ClusterLab = {
  id: "parallelism",
  minutes: 35,
  reading: { chapter: "02-groupings-and-parallelism", source: "src/storm/executor/plan.ts" },
  needs: { cluster: true, supervisors: 1, freeSlots: 4 },
  topologies: [topology, second, primes, shop],
  submissions: [
    { steps: ["count", "tasks"], topology, args: ["topology.ts"] },
    { steps: ["exercise"], topology: shop, args: ["shop-topology.ts"] },
  ],
  edits: [
    { edit: "topology.ts", from: "setNumTasks(4)", to: "setNumTasks(8)" },
    { edit: "topology.ts", from: "4 tasks.", to: "8 tasks." },
    { edit: "topology.ts", from: "4 个 task", to: "8 个 task" },
  ],
  mistakes,
  steps: [
    { id: "guess-tasks", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "count",
      kind: "do",
      // Storm's own components have tasks, too: one acker for each worker by default.
      check: createTopologyCheck(
        { en: 'topology "parallelism" is running', zh: "parallelism 在运行" },
        ({ tasksTotal, workersTotal, spouts, bolts }) => {
          const own = [
            ...spouts.map((each) => ({ ...each, id: each.spoutId })),
            ...bolts.map((each) => ({ ...each, id: each.boltId })),
          ];
          const others = tasksTotal - own.reduce((sum, { tasks }) => sum + tasks, 0);
          const parts = [...own.map(({ id, tasks }) => `${tasks} ${id}`), `${others} __acker`].join(" + ");
          return {
            met: workersTotal > 0,
            seen: { en: `${parts} = ${tasksTotal} tasks`, zh: `${parts} = ${tasksTotal} 个 task` },
            actual: others > 0 ? "3" : "2",
          };
        },
      ),
      reveals: "guess-tasks",
      test: { fails: { reason: "not-running", values: ["parallelism"] }, solution: [submit] },
    },
    { id: "guess-eight", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "eight",
      kind: "do",
      check: checkEightRequested,
      reveals: "guess-eight",
      test: { fails: { reason: "wrong-request", values: [2, 4, 2] }, solution: [rebalance("-e", "work=8")] },
    },
    {
      id: "tasks",
      kind: "do",
      check: createTopologyCheck(
        { en: 'bolt "work" runs in 8 executors', zh: "work 在 8 个 executor 里运行" },
        (running) => {
          // Just after a submit, nimbus reports the requested executors, even if there are fewer tasks.
          const { executors, tasks } = getWorkBolt(running);
          return { met: executors === expectedTasks && tasks >= expectedTasks, seen: describeTasks(running) };
        },
      ),
      test: {
        fails: { reason: "wrong-parallelism", values: [4, 4] },
        solution: ["solution", [...submit, "--replace"], rebalance("-e", "work=8")],
      },
    },
    { id: "guess-memory", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "workers",
      kind: "do",
      baseline: takeSnapshot,
      check: createTopologyCheck(
        { en: 'topology "parallelism" is ACTIVE with 4 workers', zh: "parallelism 处于 ACTIVE，有 4 个 worker" },
        async ({ status, workersTotal }, context) => {
          const before = context.baselines.get("workers") as WorkSnapshot | null | undefined;
          const { pids, done } = await takeSnapshot(context);
          const kept = pids.filter((pid) => before?.pids.includes(pid) === true).length;
          return {
            met: status === "ACTIVE" && workersTotal === 4 && pids.length === 4 && done > 0,
            seen: {
              reason: workersTotal < 4 ? "too-few-workers" : "workers-not-ready",
              en:
                `topology "parallelism" is ${status} with ${pluralize(workersTotal, "worker")}; ` +
                `bolt "work" has processed ${pluralize(done, "tuple")} (${before?.done ?? 0} at the start of this step)`,
              zh: `parallelism 处于 ${status}，有 ${workersTotal} 个 worker；work 做了 ${done} 个，这一步开始时是 ${before?.done ?? 0} 个`,
            },
            actual: kept === 0 ? "2" : "3",
          };
        },
      ),
      reveals: "guess-memory",
      test: { fails: { reason: "too-few-workers", values: ["ACTIVE", 2] }, solution: [rebalance("-n", "4")] },
    },
    { id: "guess-second", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "full",
      kind: "break",
      faults: ["SL-DOCTOR-SLOTS"],
      check: checkNoSlot,
      reveals: "guess-second",
      test: {
        fails: { reason: "not-running", values: ["second"] },
        solution: [rebalance("-n", "20"), ["submit", "topology.ts", "--name", second]],
      },
    },
    {
      id: "cores",
      kind: "do",
      faults: ["SL-DOCTOR-SLOTS"],
      check: checkThreads,
      test: {
        fails: { reason: "not-running", values: ["primes"] },
        solution: [
          rebalance("-n", "1"),
          ["submit", "primes-topology.ts"],
          ["rebalance", primes, "-e", "work=4", "-w", "0"],
        ],
      },
    },
    {
      id: "exercise",
      kind: "exercise",
      baseline: provideLoad,
      check: checkShop,
      test: {
        starter: [["kill", topology, second, primes, "-w", "0"]],
        fails: { reason: "not-running", values: ["shop"] },
        solution: [
          ...["stock", "pay"].map((id) => ({
            edit: "shop-topology.ts",
            from: `read("${id}")), 2)`,
            to: `read("${id}")), Math.ceil((read("orders") * read("${id}")) / 1000))`,
          })),
          ["submit", "shop-topology.ts", "--replace"],
        ],
      },
    },
  ],
};

export const lab = withJava(inTypeScript, inJava);

/**
 * Checks that the student requested eight executors. Reads ZooKeeper, because nimbus reports only the actual number.
 */
async function checkEightRequested(context: CheckContext): Promise<StepResult> {
  const expected = { en: '8 executors are requested for bolt "work"', zh: "要求过 8 个 executor" };
  const running = await context.cluster.findTopology(topology);
  if (running === null) return { met: false, expected, seen: notRunningText, where: whereToLook };
  const path = `/storm/storms/${running.id}`;
  const { znode } = await context.cluster.ui.get("storm-lab/znode", { query: { path } });
  const wanted = (znode?.data as { component_executors?: Record<string, number> } | undefined)?.component_executors
    ?.work;
  const { executors, tasks } = getWorkBolt(running);
  const now = describeTasks(running);
  return {
    met: wanted === expectedTasks,
    expected,
    seen: {
      reason: "wrong-request",
      en: `${pluralize(wanted ?? 0, "executor")} requested; ${now.en}`,
      zh: `要求 ${wanted ?? 0} 个 executor；${now.zh}`,
    },
    where: `storm-lab zk get ${path}`,
    ...(wanted === expectedTasks ? { actual: executors === tasks ? "3" : "2" } : {}),
  };
}

interface WorkSnapshot {
  readonly pids: readonly string[];
  /** The total number of tuples processed by the tasks of `work`. */
  readonly done: number;
}

async function takeSnapshot({ cluster }: CheckContext): Promise<WorkSnapshot> {
  const running = await cluster.findTopology(topology);
  const done = running === null ? 0 : await countDone(cluster, running);
  const pids = (await cluster.listWorkers(topology)).map(formatProcess);
  return { pids, done };
}

/** Counts processed tuples. For Java, reads the printed counts, because Storm's metrics are stale after a rebalance. */
async function countDone(cluster: LabCluster, { id, workers }: RunningTopology): Promise<number> {
  if (!(await cluster.isJava(id))) return cluster.sumPublished("done", id, workers.length);
  const logs = await cluster.readWorkerLogs({ id, workers });
  const byWorker = logs.map(({ text }) => {
    const sinceStart = text.split("Launching worker for").at(-1) ?? "";
    const printed = [...sinceStart.matchAll(/task (\d+) (?:of work begins|has done (\d+))$/gm)];
    return new Map(printed.map(([, task, done = "0"]) => [task, Number(done)]));
  });
  // Until all workers have started, a new worker may report no task, and an old one a task that has moved.
  const counts = byWorker.flatMap((tasks) => [...tasks]);
  if (byWorker.some(({ size }) => size === 0) || new Map(counts).size < counts.length) return 0;
  return counts.reduce((sum, [, done]) => sum + done, 0);
}

async function checkNoSlot({ cluster }: CheckContext): Promise<StepResult> {
  const expected = { en: 'topology "second" is ACTIVE, with 0 workers', zh: "second 处于 ACTIVE，却没有 worker" };
  const running = await cluster.findTopology(second);
  const { slotsFree } = await cluster.ui.get("cluster/summary");
  if (running === null) {
    const { reason, en, zh } = describeNotRunning(second);
    const seen = {
      reason: reason,
      en: `${en}; ${pluralize(slotsFree, "slot is", "slots are")} free`,
      zh: `${zh}；空闲 slot 有 ${slotsFree} 个`,
    };
    return { met: false, expected, seen, where: whereToLook };
  }
  const { status, workersTotal, schedulerInfo } = running;
  const met = workersTotal === 0 && slotsFree === 0;
  // Apache Storm's scheduler gives no reason.
  const why =
    schedulerInfo === null
      ? { en: `${pluralize(slotsFree, "slot is", "slots are")} free`, zh: `空闲 slot 有 ${slotsFree} 个` }
      : describeScheduling(schedulerInfo, running.schedulerDetail);
  return {
    met,
    expected,
    seen: {
      reason: "slots-available",
      en: `topology "second" is ${status} with ${pluralize(workersTotal, "worker")}: ${why.en}`,
      zh: `second 处于 ${status}，有 ${workersTotal} 个 worker：${why.zh}`,
    },
    where: whereToLook,
    ...(met ? { actual: "3" } : {}),
  };
}

/** The number of threads depends on the machine, so the check only reports it. */
async function checkThreads({ cluster }: CheckContext): Promise<StepResult> {
  const expected = {
    en: 'topology "primes" has a worker, and its bolt "work" runs in several executors',
    zh: "primes 有 worker，它的 work 在多个 executor 里运行",
  };
  const running = await cluster.findTopology(primes);
  if (running === null)
    return {
      met: false,
      expected,
      seen: describeNotRunning(primes),
      where: whereToLook,
    };
  if (running.workersTotal === 0)
    return {
      met: false,
      expected,
      seen: { reason: "no-worker", en: 'topology "primes" has no workers', zh: "primes 没有 worker" },
      where: whereToLook,
    };
  const { threads } = await cluster.ui.getTopologyMetrics(running.id);
  const busy = threads.map(({ busyPercent }) => `${busyPercent}%`).join(", ");
  const { reason, en, zh } = describeTasks(running);
  const seen =
    busy === ""
      ? { reason, en, zh }
      : { reason: reason, en: `${en}; thread utilization: ${busy}`, zh: `${zh}；各线程的忙碌程度：${busy}` };
  return { met: getWorkBolt(running).executors > 1, expected, seen, where: whereToLook };
}

function getWorkBolt({ bolts }: RunningTopology): { readonly executors: number; readonly tasks: number } {
  return bolts.find(({ boltId }) => boltId === "work") ?? { executors: 0, tasks: 0 };
}

function describeTasks(running: RunningTopology): Observation {
  const { executors, tasks } = getWorkBolt(running);
  return {
    reason: "wrong-parallelism",
    en: `bolt "work" has ${pluralize(tasks, "task")} in ${pluralize(executors, "executor")}`,
    zh: `work：${tasks} 个 task，在 ${executors} 个 executor 里`,
  };
}

const notRunningText = describeNotRunning(topology);

function createTopologyCheck(
  expected: StepResult["expected"],
  judge: (running: RunningTopology, context: CheckContext) => StepVerdict | Promise<StepVerdict>,
): Check {
  return async (context) => {
    const running = await context.cluster.findTopology(topology);
    return {
      expected,
      where: whereToLook,
      ...(running === null ? { met: false, seen: notRunningText } : await judge(running, context)),
    };
  };
}
