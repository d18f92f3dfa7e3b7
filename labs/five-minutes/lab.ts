/** Within five minutes, a cluster starts, counts words, loses its workers and gets them back. */
import {
  type CheckContext,
  type ClusterLab,
  createQuestionStep,
  describeNotRunning,
  describeResubmit,
  type LabCluster,
  pluralize,
  type StepResult,
  withJava,
  workerFaults,
} from "storm-lab/lab";
import { readWorkerCounts, sum, type WorkerCount } from "./checks/counting.ts";
import { inJava } from "./checks/in-java.ts";
import { mistakes } from "./checks/mistakes.ts";
import { question, topology } from "./checks/question.ts";

const expectedWorkers = 2;
const expectedSupervisors = 2;

const inTypeScript: ClusterLab = {
  id: "five-minutes",
  minutes: 5,
  reading: { chapter: "01-streams-and-topologies", source: "src/storm/topology/builder.ts" },
  needs: { cluster: false, supervisors: 0, freeSlots: 0 },
  topologies: [topology],
  solution: "starter",
  mistakes,
  steps: [
    {
      id: "up",
      kind: "do",
      check: checkClusterUp,
      test: { starter: [["stop", "supervisor"]], fails: "no-supervisors", solution: [["start"]] },
    },
    {
      id: "count",
      kind: "do",
      check: checkCounting,
      test: { fails: { reason: "not-running", values: ["five-minutes"] }, solution: [["submit", "topology.ts"]] },
    },
    { id: "guess", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "kill",
      kind: "break",
      faults: workerFaults,
      baseline: ({ cluster }) => recordWorkers(cluster),
      check: checkWorkersKilled,
      test: { fails: "no-worker-exited", solution: [["fault", "kill", "worker"]] },
    },
    {
      id: "return",
      kind: "observe",
      faults: workerFaults,
      check: checkWorkersBack,
      reveals: "guess",
      test: {
        starter: [
          ["stop", "supervisor"],
          ["fault", "kill", "worker"],
        ],
        fails: { reason: "workers-not-back", values: [0, 2] },
        solution: [["start"]],
      },
    },
    { ...createQuestionStep(question), faults: workerFaults },
  ],
};

export const lab = withJava(inTypeScript, inJava);

async function checkClusterUp({ cluster }: CheckContext): Promise<StepResult> {
  const { ui } = cluster;
  const [{ members }, { nimbuses }, { supervisors }] = await Promise.all([
    ui.get("storm-lab/ensemble"),
    ui.get("nimbus/summary"),
    ui.get("supervisor/summary"),
  ]);
  const serving = members.filter(({ mode }) => ["leader", "follower", "standalone"].includes(mode)).length;
  const leads = nimbuses.some(({ status }) => status === "Leader");
  return {
    met: leads && supervisors.length >= expectedSupervisors && serving * 2 > members.length,
    expected: {
      en: "2 supervisors are running, a nimbus is the leader, and ZooKeeper has a quorum",
      zh: "2 个 supervisor，一个当选 leader 的 nimbus，过半数的 ZooKeeper 服务器在服务",
    },
    seen: {
      reason: ["no-supervisors", "one-supervisor"][supervisors.length] ?? "no-leader",
      en:
        `supervisors: ${supervisors.length}; nimbus: ${leads ? "leader elected" : "no leader"}; ` +
        `ZooKeeper: ${serving} of ${members.length} up`,
      zh: `${supervisors.length} 个 supervisor，${leads ? "有" : "没有"} nimbus 当选 leader，${members.length} 个 ZooKeeper 服务器中有 ${serving} 个在服务`,
    },
    where: "storm-lab status",
  };
}

async function checkCounting({ cluster }: CheckContext): Promise<StepResult> {
  const expected = {
    en: 'topology "five-minutes" is running on 2 workers and counting words',
    zh: "five-minutes 在 2 个 worker 上运行并在计数",
  };
  const where = "storm-lab list   storm-lab open";
  const running = await cluster.findTopology(topology);
  if (running === null) {
    const seen = describeNotRunning(topology);
    return { met: false, expected, seen, where };
  }
  const counts = await readWorkerCounts(cluster);
  const total = counts.length < running.workersTotal ? 0 : sum(counts.map(({ words }) => words));
  const workers = (await cluster.listWorkers(topology)).length;
  const seen = {
    reason: total > 0 ? "too-few-workers" : "nothing-counted",
    en: `the topology has ${pluralize(workers, "worker")} and has counted ${pluralize(total, "word")}`,
    zh: `${workers} 个 worker，已数出 ${total} 个单词`,
  };
  return { met: workers >= expectedWorkers && total > 0, expected, seen, where };
}

interface WorkerSlot {
  readonly pid: number;
  readonly place: string;
  readonly topologyId: string | undefined;
  /** The id under which a Java worker was launched, if its log shows it. */
  readonly workerId?: string | null | undefined;
}

async function listWorkerSlots(cluster: LabCluster): Promise<WorkerSlot[]> {
  const workers = await cluster.listWorkers(topology);
  return workers.flatMap(({ pid, node, ports, topology: id }) =>
    pid === null ? [] : [{ pid, place: `${node}:${ports[0]}`, topologyId: id ?? undefined }],
  );
}

async function recordWorkers(cluster: LabCluster): Promise<WorkerSlot[]> {
  const launches = (await readWorkerCounts(cluster)).flatMap(({ launch }) => launch ?? []);
  return (await listWorkerSlots(cluster)).map((worker) => ({
    ...worker,
    workerId: launches.find(({ slot }) => slot === worker.place)?.workerId,
  }));
}

function formatWorker({ place, pid }: WorkerSlot): string {
  return `${place} (${pid})`;
}

function getKilledWorkers(baselines: CheckContext["baselines"]): readonly WorkerSlot[] {
  return (baselines.get("kill") ?? []) as readonly WorkerSlot[];
}

async function checkWorkersKilled({ cluster, baselines }: CheckContext): Promise<StepResult> {
  const before = getKilledWorkers(baselines).map(formatWorker);
  const now = (await listWorkerSlots(cluster)).map(formatWorker);
  const ended = before.filter((worker) => !now.includes(worker));
  const expected = { en: "a worker process has exited", zh: "有一个 worker 进程结束了" };
  const [first] = getKilledWorkers(baselines);
  const resubmit = describeResubmit(topology, first?.topologyId, (await cluster.findTopology(topology))?.id);
  if (resubmit !== null) return { met: false, expected, seen: resubmit, where: "storm-lab list" };
  return {
    met: ended.length > 0,
    expected,
    seen:
      ended.length > 0
        ? { en: `workers that have exited: ${ended.join(", ")}`, zh: `已经不在了：${ended.join("、")}` }
        : {
            reason: "no-worker-exited",
            en: `no worker has exited; still running: ${before.join(", ")}`,
            zh: `还没有 worker 结束：${before.join("、")}`,
          },
    where: "storm-lab ps",
  };
}

/**
 * Checks that the killed workers were replaced. The correct prediction is choice 2 if they restarted in the same slots,
 * and choice 3 otherwise.
 */
async function checkWorkersBack({ cluster, baselines }: CheckContext): Promise<StepResult> {
  const before = getKilledWorkers(baselines);
  const now = await listWorkerSlots(cluster);
  const fresh = now.filter((worker) => !before.map(formatWorker).includes(formatWorker(worker)));
  const haveProcesses = fresh.length > 0 && now.length >= expectedWorkers;
  // A worker's process exists long before it processes tuples.
  const isOfKilledWorker = ({ launch }: WorkerCount) =>
    fresh.some(({ place }) => place === launch?.slot) &&
    before.some(({ workerId }) => workerId != null && workerId === launch?.workerId);
  const counts = haveProcesses ? await readWorkerCounts(cluster) : [];
  const met = counts.filter((count) => !isOfKilledWorker(count)).length >= expectedWorkers;
  const isWhereItWas = fresh.every(({ place }) => before.some((worker) => worker.place === place));
  const addresses = now.map(formatWorker).join(", ");
  return {
    met,
    isUnfinished: haveProcesses && !met,
    ...(haveProcesses && !met && { waitsFor: { en: "waiting for the first counts", zh: "正在等待第一批计数" } }),
    expected: {
      en: "2 workers are counting words, and at least one of them is a new process",
      zh: "2 个 worker 在计数，其中至少一个是新进程",
    },
    seen: {
      reason: "workers-not-back",
      en: `${now.length} of ${expectedWorkers} workers running${addresses === "" ? "" : `: ${addresses}`}`,
      zh: `${expectedWorkers} 个 worker 中有 ${now.length} 个在运行${addresses === "" ? "" : `：${addresses}`}`,
    },
    where: "storm-lab ps",
    ...(met ? { actual: isWhereItWas ? "2" : "3" } : {}),
  };
}
