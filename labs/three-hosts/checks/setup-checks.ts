/** The checks of the lab's first half, in which the student sets up three machines by hand. */
import type { FolderCheckContext, Observation, StepResult, Text } from "storm-lab/lab";
import { findSshProblem, getLastLine, home, machines, runOnAll, type SshResult } from "./machines.ts";

const all = { en: machines.join(", "), zh: machines.join("、") };

export async function checkHostsReachable({ runtime }: FolderCheckContext): Promise<StepResult> {
  const answers = await runOnAll(runtime, "true");
  // A password prompt or a host key prompt also shows that the machine is reachable.
  const missing = findSshProblem(answers.filter(({ trouble }) => trouble !== "password" && trouble !== "unseen"));
  return {
    met: missing === null,
    expected: { en: `an SSH server is running on each of ${all.en}`, zh: `${all.zh} 上都有 SSH 服务器应答` },
    seen: missing ?? { en: `${all.en} are responding`, zh: `${all.zh} 都有应答` },
    where: "ssh node1   cat /etc/hosts",
  };
}

export function checkLogins({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = { en: "you can log in to every machine without a password", zh: "登录每台机器都不用密码" };
  return checkEachMachine(runtime, "true", expected, "ssh node1", () => null);
}

/** Checks the host names. A loopback address is wrong, because the other machines cannot reach it. */
export function checkHostNames({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = { en: "all three host names resolve on every machine", zh: "每台机器都认识这三个名字" };
  // On CentOS 7, `getent hosts` may return an IPv6 address of the machine itself, although /etc/hosts has the name.
  const script = `uname -n; for name in ${machines.join(" ")}; do getent ahosts $name | sed "s/^/$name /"; done`;
  return checkEachMachine(runtime, script, expected, "ssh node1 cat /etc/hosts", ({ name, stdout }) => {
    const [own = "", ...lines] = stdout.trimEnd().split("\n");
    if (own !== name)
      return {
        reason: "wrong-host-name",
        en: `the host name of ${name} is set to "${own}"`,
        zh: `${name} 自称 ${own}`,
      };
    for (const other of machines) {
      const addresses = lines.filter((line) => line.startsWith(`${other} `)).map((line) => line.split(/\s+/)[1] ?? "");
      if (addresses.length === 0)
        return { reason: "name-unresolved", en: `${other} does not resolve on ${name}`, zh: `${name} 不认识 ${other}` };
      const address = addresses.find((each) => /^(127\.|::1$)/.test(each));
      if (address !== undefined)
        return {
          reason: "loopback-name",
          en: `${other} resolves to ${address} on ${name}. Delete that line from /etc/hosts on ${name}`,
          zh: `${name} 把 ${other} 当作 ${address}：请在那里删掉这一行`,
        };
    }
    return null;
  });
}

export function checkProgram({ runtime }: FolderCheckContext): Promise<StepResult> {
  const program = `${home}/bin/storm-lab`;
  const expected = { en: `${program} runs on every machine`, zh: `${program} 能在每台机器上运行` };
  return checkEachMachine(runtime, `${program} version`, expected, `ssh node1 ${program} version`, describeFailure);
}

export function checkConfigured({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = {
    en: "every machine has storm.yaml, a zoo.cfg that lists all three servers, and a unique myid",
    zh: "每台机器都有写着三个服务器的 zoo.cfg 和 storm.yaml，以及自己的 myid",
  };
  const script = "cd by-hand && cat storm.yaml >/dev/null && cat zk-data/myid zoo.cfg";
  return checkEachMachine(
    runtime,
    script,
    expected,
    "ssh node2 'cat by-hand/zoo.cfg by-hand/zk-data/myid'",
    (answer) => {
      const { name, stdout, code } = answer;
      if (code !== 0) return describeFailure(answer);
      const servers = new Map(
        [...stdout.matchAll(/^server\.(\d+)=([^:\s]+):\d+:\d+/gm)].map(([, n, host]) => [n, host]),
      );
      const unnamed = machines.find((other) => ![...servers.values()].includes(other));
      const myid = stdout.split("\n")[0]?.trim() ?? "";
      if (unnamed !== undefined)
        return {
          reason: "missing-server-line",
          en: `there is no server line for ${unnamed} in zoo.cfg on ${name}`,
          zh: `${name} 的 zoo.cfg 里没有服务器 ${unnamed}`,
        };
      if (servers.get(myid) === name) return null;
      return {
        reason: "wrong-myid",
        en: `the myid file on ${name} ${myid === "" ? "is empty" : `contains ${myid}`}`,
        zh: `${name} 的 myid 是 ${myid || "空的"}`,
      };
    },
  );
}

/** Checks only the processes, because a firewall may still keep them from forming a cluster. */
export function checkStarted({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = {
    en: "ZooKeeper is running on every machine, nimbus and the UI on node1, and a supervisor on node2 and node3",
    zh: "每台机器上有 zookeeper，node1 上有 nimbus 和 ui，node2 和 node3 上各有一个 supervisor",
  };
  const script = 'cd by-hand && for file in *.pid; do kill -0 "$(cat $file)" && echo $file; done';
  return checkEachMachine(runtime, script, expected, "ssh node2 'tail -n 3 by-hand/*.out'", ({ name, stdout }) => {
    const daemons = name === "node1" ? ["zookeeper", "nimbus", "ui"] : ["zookeeper", "supervisor"];
    const missing = daemons.find((daemon) => !stdout.split("\n").includes(`${daemon}.pid`));
    if (missing === undefined) return null;
    return {
      reason: "daemon-not-running",
      en: `the ${missing} daemon is not running on ${name}`,
      zh: `${name} 上没有运行 ${missing}`,
    };
  });
}

/** Reports the first machine on which `findMistake` finds a mistake. */
async function checkEachMachine(
  runtime: FolderCheckContext["runtime"],
  script: string,
  expected: Text,
  where: string,
  findMistake: (answer: SshResult) => Observation | null,
): Promise<StepResult> {
  const answers = await runOnAll(runtime, script);
  let mistake = findSshProblem(answers);
  for (const answer of answers) mistake ??= findMistake(answer);
  const right = { en: `correct on ${all.en}`, zh: `${all.zh} 上都对` };
  return { met: mistake === null, expected, seen: mistake ?? right, where };
}

function describeFailure({ name, code, stderr }: SshResult): Observation | null {
  return code === 0
    ? null
    : { reason: "command-failed", en: `${name}: ${getLastLine(stderr)}`, zh: `${name}：${getLastLine(stderr)}` };
}
