/** A Python bolt as a worker's subprocess: its protocol, and what happens to its worker when it dies. */
import {
  type CheckContext,
  type ClusterLab,
  describeNotRunning,
  describeResubmit,
  formatProcess,
  type LabCluster,
  pluralize,
  pythonProgram,
  type StepResult,
  withJava,
  workerFaults,
} from "storm-lab/lab";
import { inJava } from "./checks/in-java.ts";
import { mistakes } from "./checks/mistakes.ts";

const topology = "python";
const submit = ["submit", "topology.ts"];
const log = 'storm-lab logs python --grep "splitting in process"';
const notRunningText = describeNotRunning(topology);
/** The splitter writes this into the worker's log, after the time. */
const ofSplitter = "splitting in process [0-9]+";
/** Source: starter/topology.ts. */
const allWords = "the cow jumped over the moon an apple a day keeps the doctor away".split(" ");

const inTypeScript: ClusterLab = {
  id: "python",
  minutes: 15,
  reading: { chapter: "01-streams-and-topologies", source: "src/storm/multilang/shell-bolt.ts" },
  needs: { cluster: true, supervisors: 1, freeSlots: 1 },
  programs: [pythonProgram],
  starterEdits: [{ edit: "topology.ts", from: '"python3"', to: `"${pythonProgram}"` }],
  topologies: [topology],
  submissions: [{ steps: ["run", "split"], topology, args: ["topology.ts"] }],
  mistakes,
  steps: [
    { id: "guess-place", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "run",
      kind: "do",
      check: checkSubprocess,
      reveals: "guess-place",
      test: { fails: { reason: "not-running", values: ["python"] }, solution: [submit] },
    },
    {
      id: "split",
      kind: "do",
      check: checkWordsCounted,
      test: { fails: "not-split", solution: ["solution", [...submit, "--replace"]] },
    },
    { id: "guess-death", kind: "predict", choices: ["1", "2", "3"] },
    {
      id: "death",
      kind: "break",
      faults: ["SL-DOCTOR-SUBPROCESS", ...workerFaults],
      baseline: ({ cluster }) => findSplitter(cluster),
      check: checkRestarted,
      reveals: "guess-death",
      test: {
        fails: "subprocess-running",
        solution: [{ kill: findSplitter }],
      },
    },
  ],
};

export const lab = withJava(inTypeScript, inJava);

interface Splitter {
  readonly node: string;
  /** The worker's process id. */
  readonly worker: number;
  /** The id of the process that the worker has started. */
  readonly pid: number;
  readonly topologyId: string;
}

/** Returns the newest splitter, or null if none has reported. */
async function findSplitter(cluster: LabCluster): Promise<Splitter | null> {
  const running = await cluster.findTopology(topology);
  const [worker] = await cluster.listWorkers(topology);
  if (running === null || worker?.pid === undefined || worker.pid === null) return null;
  const text = await cluster.readTopologyLog(running);
  const pid = [...text.matchAll(new RegExp(ofSplitter, "g"))].at(-1)?.[0].match(/\d+$/)?.[0];
  return pid === undefined ? null : { node: worker.node, worker: worker.pid, pid: Number(pid), topologyId: running.id };
}

/** Returns the count of each word, or null if no topology runs, or nothing was counted yet. */
async function readCounts(cluster: LabCluster): Promise<Readonly<Record<string, number>> | null> {
  const running = await cluster.findTopology(topology);
  if (running === null) return null;
  if (await cluster.isJava(running.id)) {
    // A Java bolt only prints its counts. Counts before the latest splitter started belong to an earlier worker.
    const printed = (await cluster.readTopologyLog(running)).split(new RegExp(ofSplitter)).at(-1) ?? "";
    return Object.fromEntries(
      [...printed.matchAll(/"(.*)" (\d+) times$/gm)].map(([, word, count]) => [word, Number(count)]),
    );
  }
  const published = await cluster.readPublished(running.id);
  const [counts = {}] = published.flatMap(({ results }) => (results.counts ?? []) as Record<string, number>[]);
  return counts;
}

async function checkSubprocess({ cluster }: CheckContext): Promise<StepResult> {
  const expected = { en: 'bolt "split" is running in a Python process', zh: "有一个 Python 进程在为 bolt split 工作" };
  if ((await cluster.findTopology(topology)) === null)
    return { met: false, expected, seen: notRunningText, where: log };
  const splitter = await findSplitter(cluster);
  if (splitter === null) {
    const seen = { reason: "subprocess-starting", en: "the Python process has not started yet", zh: "它还没有启动" };
    return { met: false, expected, seen, where: log };
  }
  const { worker, pid } = splitter;
  const seen = {
    en: `the worker has PID ${worker}, and its Python process has PID ${pid}`,
    zh: `worker ${worker}，以及 Python 进程 ${pid}`,
  };
  return { met: true, expected, seen, where: log, actual: "2" };
}

async function checkWordsCounted({ cluster }: CheckContext): Promise<StepResult> {
  const expected = { en: "individual words are counted", zh: "逐个单词计数" };
  const where = "storm-lab logs python   storm-lab open";
  const counts = await readCounts(cluster);
  if (counts === null) return { met: false, expected, seen: notRunningText, where };
  const words = Object.keys(counts);
  const unsplit = words.find((word) => word.trim().includes(" "));
  if (unsplit !== undefined) {
    const seen = {
      reason: "not-split",
      en: `"${unsplit}" was counted as one word`,
      zh: `被当成一个单词来计数："${unsplit}"`,
    };
    return { met: false, expected, seen, where };
  }
  const missing = words.length === 0 ? undefined : allWords.find((word) => !words.includes(word));
  if (missing !== undefined) {
    const some = words.slice(0, 3).map((word) => `"${word}"`);
    const seen = {
      reason: "missing-word",
      en: `"${missing}" was not counted; the counted words include ${some.join(", ")}`,
      zh: `没有数到 "${missing}"，只数到了 ${some.join("、")} 这样的词`,
    };
    return { met: false, expected, seen, where };
  }
  const seen = {
    en: `${pluralize(words.length, "distinct word")} counted; "the" was counted ${pluralize(counts.the ?? 0, "time")}`,
    zh: `${words.length} 个单词，"the" ${counts.the ?? 0} 次`,
  };
  return { met: words.length > 0, expected, seen, where };
}

async function checkRestarted({ cluster, baselines }: CheckContext): Promise<StepResult> {
  const expected = {
    en: "a new Python process is splitting the sentences, and words are being counted",
    zh: "换了一个进程在拆分，单词继续计数",
  };
  const before = baselines.get("death") as Splitter | null | undefined;
  const running = await cluster.findTopology(topology);
  const now = await findSplitter(cluster);
  // If the student has resubmitted, wait for the new splitter to start before restarting the step.
  const resubmit =
    running !== null && now === null ? null : describeResubmit(topology, before?.topologyId, running?.id);
  if (resubmit !== null) return { met: false, expected, seen: resubmit, where: log };
  if (now === null)
    return {
      met: false,
      expected,
      seen: { reason: "no-subprocess", en: "no Python process is splitting the sentences", zh: "没有进程在拆分" },
      where: log,
    };
  if (before === null || before === undefined || formatProcess(now) === formatProcess(before)) {
    const seen = {
      reason: "subprocess-running",
      en: `Python process ${now.pid} is still running on ${now.node}`,
      zh: `还是 ${now.node} 上的进程 ${now.pid} 在拆分`,
    };
    return { met: false, expected, seen, where: log };
  }
  const isCounting = Object.keys((await readCounts(cluster)) ?? {}).length > 0;
  const seen = {
    en: `Python process ${before.pid} (worker ${before.worker}) exited and was replaced by process ${now.pid} (worker ${now.worker})`,
    zh: `worker ${before.worker} 的进程 ${before.pid} 崩溃了；现在是 worker ${now.worker} 的进程 ${now.pid} 在拆分`,
  };
  return { met: isCounting, expected, seen, where: log, actual: now.worker === before.worker ? "3" : "2" };
}
