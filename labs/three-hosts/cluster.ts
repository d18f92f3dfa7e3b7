/** Checks what runs on the three machines, whoever has started it, through the web page's address and the workers' logs. */
import { UiClient, type UiTopology } from "../../src/client/index.ts";
import { describeError, type Evidence, type FolderAsked, spoutError } from "../engine/index.ts";
import { ask, askAll, home, lastLine, machines, troubleAmong } from "./machines.ts";

type Runtime = FolderAsked["runtime"];
type Text = Evidence["seen"];

export const topology = "wordcount2";
export const textFile = "/tmp/wordcount.txt";
/** The folder of the daemons' logs, from the home folder. */
export const byHand = "by-hand";
const cluster = `${home}/clusters/three`;
export const byUp = `${cluster}/node*`;
const page = "http://node1:8080";
const supervisorsWanted = 2;
const workersWanted = 2;
const answerMs = 5000;
const noneRuns = { en: `no topology ${topology} runs`, zh: `没有名为 ${topology} 的 topology 在运行` };

export async function isUp({ runtime }: FolderAsked): Promise<Evidence> {
  const expected = {
    en: "3 ZooKeeper servers, nimbus, 2 supervisors",
    zh: "3 个 ZooKeeper 服务器、nimbus、2 个 supervisor",
  };
  const where = `${page}   ssh node2 'tail -n 3 ${byHand}/*.out'`;
  const ui = open(runtime);
  try {
    const [{ supervisors }, { members }] = await Promise.all([ui.get("cluster/summary"), ui.get("storm-lab/ensemble")]);
    const serving = members.filter(({ mode }) => mode === "leader" || mode === "follower").length;
    return {
      met: supervisors === supervisorsWanted && serving === machines.length,
      expected,
      seen: {
        en: `${serving} ZooKeeper servers, nimbus, ${supervisors} supervisors`,
        zh: `${serving} 个 ZooKeeper 服务器、nimbus、${supervisors} 个 supervisor`,
      },
      where,
    };
  } catch (error) {
    return { met: false, expected, seen: describeError(error), where };
  }
}

/** Checks the cluster that `storm-lab up` has made. */
export async function isUpByItself(asked: FolderAsked): Promise<Evidence> {
  const { code } = await ask(asked.runtime, "node1", `test -d ${cluster}`);
  const evidence = await isUp(asked);
  const where = "storm-lab ps --cluster three";
  if (code === 0) return { ...evidence, where };
  const seen = { en: "there is no cluster three on node1", zh: "node1 上没有集群 three" };
  return { ...evidence, met: false, seen, where };
}

/** Finds the spout's error on the machine that lacks the file. */
export async function fileIsMissing({ runtime }: FolderAsked): Promise<Evidence> {
  const running = await runningNow(runtime);
  const error = running === null ? "" : spoutError(running);
  const met = error.includes("ENOENT");
  const state = { en: `${topology} runs, without an error yet`, zh: `${topology} 在运行，还没有错误` };
  return {
    met,
    expected: { en: "the spout's error: no such file", zh: "spout 报错：没有这个文件（no such file）" },
    seen: running === null ? noneRuns : error === "" ? state : { en: error, zh: error },
    where: `storm-lab get-errors ${topology} --config storm.yaml`,
    ...(met ? { reality: "2" } : {}),
  };
}

export function countsByHand({ runtime }: FolderAsked): Promise<Evidence> {
  return counts(runtime, byHand);
}

export function countsByUp({ runtime }: FolderAsked): Promise<Evidence> {
  return counts(runtime, byUp);
}

/** On each machine, the newest line about the workers' work must be a count, not the reason of their end. */
async function counts(runtime: Runtime, folder: string): Promise<Evidence> {
  const running = await runningNow(runtime);
  const hosts = [...new Set(running?.workers.map(({ host }) => host))].sort();
  const log = `${folder}/logs/workers-artifacts/${running?.id}/*/worker.log`;
  const said = await Promise.all(
    hosts.map((host) => ask(runtime, host, `grep -hE '\\{[^ ]+=[0-9]|Worker died' ${log}`)),
  );
  // The student finds out which machine it is.
  const counting = said.filter(({ stdout }) => /\{\S+=\d/.test(lastLine(stdout))).length;
  return {
    met: hosts.length === workersWanted && counting === workersWanted,
    expected: { en: "words counted on node2 and node3", zh: "node2 和 node3 上都在计数" },
    seen:
      hosts.length === 0
        ? noneRuns
        : {
            en: `${counting} of ${hosts.length} machines count`,
            zh: `${hosts.length} 台机器中有 ${counting} 台在计数`,
          },
    where: `ssh node2 'tail -n 5 ${folder}/logs/workers-artifacts/*/*/worker.log'`,
  };
}

/** The work has moved to the other machine. */
export async function goesOnWithout({ runtime }: FolderAsked): Promise<Evidence> {
  const { trouble } = await ask(runtime, "node3", "true");
  const hosts = (await runningNow(runtime))?.workers.map(({ host }) => host).sort() ?? [];
  const met = trouble !== null && hosts.length === workersWanted && !hosts.includes("node3");
  const life = trouble === null ? { en: "node3 is on", zh: "node3 开着" } : { en: "node3 is off", zh: "node3 已关机" };
  return {
    met,
    expected: { en: "node3 is off, both workers run on node2", zh: "node3 已关机，两个 worker 都在 node2 上" },
    seen: { en: `${life.en}; workers on ${hosts.join(", ")}`, zh: `${life.zh}；worker 在 ${hosts.join("、")}` },
    where: "storm-lab ps --cluster three",
    ...(met ? { reality: "2" } : {}),
  };
}

export async function isGone({ runtime }: FolderAsked): Promise<Evidence> {
  const answers = await askAll(runtime, `ls -d ${byHand} ${home} ${textFile} 2>/dev/null`);
  const left = answers.filter(({ stdout }) => stdout !== "");
  const places = left.map(({ name, stdout }) => `${name}: ${stdout.trim().split("\n").join(" ")}`).join("; ");
  const trouble: Text | null = troubleAmong(answers);
  return {
    met: trouble === null && left.length === 0,
    expected: { en: "nothing of this lab on the three machines", zh: "三台机器上没有留下本实验的东西" },
    seen: trouble ?? (left.length === 0 ? { en: "nothing", zh: "没有" } : { en: places, zh: places }),
    where: "ssh node1 ls",
  };
}

/** Returns null when the topology does not run. */
async function runningNow(runtime: Runtime): Promise<UiTopology | null> {
  const ui = open(runtime);
  const { topologies } = await ui.get("topology/summary");
  const found = topologies.find(({ name, status }) => name === topology && status !== "KILLED");
  return found === undefined ? null : ui.topology(found.id);
}

function open(runtime: Runtime): UiClient {
  return new UiClient({ runtime, url: page, timeoutMs: answerMs });
}
