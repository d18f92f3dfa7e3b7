/** Checks the cluster on the three machines through its web UI and worker logs, however it was started. */

import {
  connectToUi,
  describeError,
  describeNotRunning,
  type FolderCheckContext,
  fetchSpoutError,
  type Observation,
  pluralize,
  type StepResult,
  type UiTopology,
} from "storm-lab/lab";
import { findSshProblem, getLastLine, home, machines, runOnAll, runRemote } from "./machines.ts";

type Runtime = FolderCheckContext["runtime"];

export const topology = "wordcount2";
export const textFile = "/tmp/wordcount.txt";
/** The folder of the daemons' logs, relative to the home folder. */
export const byHand = "by-hand";
const cluster = `${home}/clusters/three`;
const byUp = `${cluster}/node*`;
const page = "http://node1:8080";
const expectedSupervisors = 2;
const expectedWorkers = 2;
const notRunningText = describeNotRunning(topology);

export async function checkDaemonsRun({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = {
    en: "3 ZooKeeper servers, nimbus and 2 supervisors are running",
    zh: "3 个 ZooKeeper 服务器、nimbus、2 个 supervisor",
  };
  const where = `${page}   ssh node2 'tail -n 3 ${byHand}/*.out'`;
  const ui = connectToUi(runtime, page);
  try {
    const [{ supervisors }, { members }] = await Promise.all([ui.get("cluster/summary"), ui.get("storm-lab/ensemble")]);
    const serving = members.filter(({ mode }) => mode === "leader" || mode === "follower").length;
    return {
      met: supervisors === expectedSupervisors && serving === machines.length,
      expected,
      seen: {
        reason: "daemons-missing",
        en: `running: ${pluralize(serving, "ZooKeeper server")}, nimbus and ${pluralize(supervisors, "supervisor")}`,
        zh: `${serving} 个 ZooKeeper 服务器、nimbus、${supervisors} 个 supervisor`,
      },
      where,
    };
  } catch (error) {
    return { met: false, expected, seen: describeError(error), where };
  }
}

/** Finds the spout's error on the machine that lacks the file. */
export async function checkFileMissing({ runtime }: FolderCheckContext): Promise<StepResult> {
  const running = await fetchTopology(runtime);
  const error = running === null ? "" : await fetchSpoutError(connectToUi(runtime, page), running);
  const met = error.includes("ENOENT");
  const state = {
    reason: "no-error",
    en: `topology "${topology}" is running and has not reported an error yet`,
    zh: `${topology} 在运行，还没有错误`,
  };
  const seenWhileRunning = error === "" ? state : { reason: "other-error", en: error, zh: error };
  return {
    met,
    expected: { en: 'the spout reports a "no such file" error', zh: "spout 报错：没有这个文件（no such file）" },
    seen: running === null ? notRunningText : seenWhileRunning,
    where: `storm-lab get-errors ${topology} --config storm.yaml`,
    ...(met ? { actual: "2" } : {}),
  };
}

export function checkManualCluster({ runtime }: FolderCheckContext): Promise<StepResult> {
  return checkCounting(runtime, byHand);
}

/** Checks that `storm-lab up` has made the cluster, and that the word count runs on it. */
export async function checkUpCluster(context: FolderCheckContext): Promise<StepResult> {
  const { code } = await runRemote(context.runtime, "node1", `test -d ${cluster}`);
  const evidence = { ...(await checkDaemonsRun(context)), where: "storm-lab ps --cluster three" };
  if (code === 0) return evidence.met ? checkCounting(context.runtime, byUp) : evidence;
  const seen = {
    reason: "missing-cluster",
    en: 'cluster "three" does not exist on node1',
    zh: "node1 上没有集群 three",
  };
  return { ...evidence, met: false, seen };
}

/** Checks that the latest worker log line on each machine is a count, not a fatal error. */
async function checkCounting(runtime: Runtime, folder: string): Promise<StepResult> {
  const running = await fetchTopology(runtime);
  const hosts = [...new Set(running?.workers.map(({ host }) => host))].sort();
  const log = `${folder}/logs/workers-artifacts/${running?.id}/*/worker.log`;
  const outputs = await Promise.all(
    hosts.map((host) => runRemote(runtime, host, `grep -hE '\\{[^ ]+=[0-9]|Worker died' ${log}`)),
  );
  // The machine is not named, because finding it is the student's task.
  const counting = outputs.filter(({ stdout }) => /\{\S+=\d/.test(getLastLine(stdout))).length;
  return {
    met: hosts.length === expectedWorkers && counting === expectedWorkers,
    expected: { en: "words are being counted on node2 and node3", zh: "node2 和 node3 上都在计数" },
    seen:
      hosts.length === 0
        ? notRunningText
        : {
            reason: "not-counting",
            en: `machines counting words: ${counting} of ${hosts.length}`,
            zh: `${hosts.length} 台机器中有 ${counting} 台在计数`,
          },
    where: `ssh node2 'tail -n 5 ${folder}/logs/workers-artifacts/*/*/worker.log'`,
  };
}

/** Checks that the workers have moved to the other machine. */
export async function checkFailover({ runtime }: FolderCheckContext): Promise<StepResult> {
  const { trouble } = await runRemote(runtime, "node3", "true");
  const workers = (await fetchTopology(runtime))?.workers ?? [];
  const hosts = workers.map(({ host }) => host).sort();
  const isReassigned = trouble !== null && hosts.length === expectedWorkers && !hosts.includes("node3");
  // A worker is assigned a slot long before it starts.
  const met = isReassigned && workers.every(({ uptimeSeconds }) => uptimeSeconds > 0);
  const life =
    trouble === null
      ? { reason: "node-on", en: "node3 is still on", zh: "node3 开着" }
      : { en: "node3 is off", zh: "node3 已关机" };
  return {
    met,
    isUnfinished: isReassigned && !met,
    expected: {
      en: "node3 is off, and both workers are running on node2",
      zh: "node3 已关机，两个 worker 都在 node2 上",
    },
    seen: {
      reason: life.reason,
      en: `${life.en}; the workers are on ${hosts.join(", ")}`,
      zh: `${life.zh}；worker 在 ${hosts.join("、")}`,
    },
    where: "storm-lab ps --cluster three",
    ...(met ? { actual: "2" } : {}),
  };
}

export async function checkHostsClean({ runtime }: FolderCheckContext): Promise<StepResult> {
  const answers = await runOnAll(runtime, `ls -d ${byHand} ${home} ${textFile} 2>/dev/null`);
  const left = answers.filter(({ stdout }) => stdout !== "");
  const locations = left.map(({ name, stdout }) => `${name}: ${stdout.trim().split("\n").join(" ")}`).join("; ");
  const trouble: Observation | null = findSshProblem(answers);
  return {
    met: trouble === null && left.length === 0,
    expected: { en: "no files from this lab are left on the three machines", zh: "三台机器上没有留下本实验的东西" },
    seen:
      trouble ??
      (left.length === 0
        ? { en: "no files are left", zh: "没有" }
        : { reason: "files-left", en: `files left on ${locations}`, zh: locations }),
    where: "ssh node1 ls",
  };
}

/** Returns null when the topology does not run. */
async function fetchTopology(runtime: Runtime): Promise<UiTopology | null> {
  const ui = connectToUi(runtime, page);
  const { topologies } = await ui.get("topology/summary");
  const found = topologies.find(({ name, status }) => name === topology && status !== "KILLED");
  return found === undefined ? null : ui.getTopology(found.id);
}
