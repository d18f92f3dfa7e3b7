/** The checks of the lab's first half, in which the student sets up three machines by hand. */
import type { FolderCheckContext, StepResult } from "storm-lab/lab";
import { findSshProblem, getLastLine, home, machines, runOnAll, type SshResult } from "./machines.ts";

type Text = StepResult["seen"];

const all = { en: machines.join(", "), zh: machines.join("、") };

export async function checkHostsReachable({ runtime }: FolderCheckContext): Promise<StepResult> {
  const answers = await runOnAll(runtime, "true");
  // A password prompt or a host key prompt also shows that the machine is reachable.
  const missing = findSshProblem(answers.filter(({ trouble }) => trouble !== "password" && trouble !== "unseen"));
  return {
    met: missing === null,
    expected: { en: `an SSH server at ${all.en}`, zh: `${all.zh} 上都有 SSH 服务器应答` },
    seen: missing ?? { en: `${all.en} answer`, zh: `${all.zh} 都有应答` },
    where: "ssh node1   cat /etc/hosts",
  };
}

export function checkLogins({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = { en: "a login to each machine, without a password", zh: "登录每台机器都不用密码" };
  return checkEachMachine(runtime, "true", expected, "ssh node1", () => null);
}

/** Checks the host names. A loopback address is wrong, because the other machines cannot reach it. */
export function checkHostNames({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = { en: "each machine knows the three names", zh: "每台机器都认识这三个名字" };
  // On CentOS 7, `getent hosts` may return an IPv6 address of the machine itself, although /etc/hosts has the name.
  const script = `uname -n; for name in ${machines.join(" ")}; do getent ahosts $name | sed "s/^/$name /"; done`;
  return checkEachMachine(runtime, script, expected, "ssh node1 cat /etc/hosts", ({ name, stdout }) => {
    const [own = "", ...lines] = stdout.trimEnd().split("\n");
    if (own !== name) return { en: `${name} calls itself ${own}`, zh: `${name} 自称 ${own}` };
    for (const other of machines) {
      const addresses = lines.filter((line) => line.startsWith(`${other} `)).map((line) => line.split(/\s+/)[1] ?? "");
      if (addresses.length === 0) return { en: `${name} does not know ${other}`, zh: `${name} 不认识 ${other}` };
      const address = addresses.find((each) => /^(127\.|::1$)/.test(each));
      if (address !== undefined)
        return {
          en: `${name} takes ${other} for ${address}: delete that line there`,
          zh: `${name} 把 ${other} 当作 ${address}：请在那里删掉这一行`,
        };
    }
    return null;
  });
}

export function checkProgram({ runtime }: FolderCheckContext): Promise<StepResult> {
  const program = `${home}/bin/storm-lab`;
  const expected = { en: `${program} runs on each machine`, zh: `${program} 能在每台机器上运行` };
  return checkEachMachine(runtime, `${program} version`, expected, `ssh node1 ${program} version`, describeFailure);
}

export function checkConfigured({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = {
    en: "zoo.cfg with three servers and storm.yaml on each machine, and a myid of its own",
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
        return { en: `zoo.cfg on ${name} has no server ${unnamed}`, zh: `${name} 的 zoo.cfg 里没有服务器 ${unnamed}` };
      if (servers.get(myid) === name) return null;
      return { en: `myid on ${name} says ${myid || "nothing"}`, zh: `${name} 的 myid 是 ${myid || "空的"}` };
    },
  );
}

/** Checks only the processes, because a firewall may still keep them from forming a cluster. */
export function checkStarted({ runtime }: FolderCheckContext): Promise<StepResult> {
  const expected = {
    en: "zookeeper on each machine, nimbus and ui on node1, a supervisor on node2 and on node3",
    zh: "每台机器上有 zookeeper，node1 上有 nimbus 和 ui，node2 和 node3 上各有一个 supervisor",
  };
  const script = 'cd by-hand && for file in *.pid; do kill -0 "$(cat $file)" && echo $file; done';
  return checkEachMachine(runtime, script, expected, "ssh node2 'tail -n 3 by-hand/*.out'", ({ name, stdout }) => {
    const daemons = name === "node1" ? ["zookeeper", "nimbus", "ui"] : ["zookeeper", "supervisor"];
    const missing = daemons.find((daemon) => !stdout.split("\n").includes(`${daemon}.pid`));
    if (missing === undefined) return null;
    return { en: `${missing} does not run on ${name}`, zh: `${name} 上没有运行 ${missing}` };
  });
}

/** Reports the first machine on which `findMistake` finds a mistake. */
async function checkEachMachine(
  runtime: FolderCheckContext["runtime"],
  script: string,
  expected: Text,
  where: string,
  findMistake: (answer: SshResult) => Text | null,
): Promise<StepResult> {
  const answers = await runOnAll(runtime, script);
  let mistake = findSshProblem(answers);
  for (const answer of answers) mistake ??= findMistake(answer);
  const right = { en: `right on ${all.en}`, zh: `${all.zh} 上都对` };
  return { met: mistake === null, expected, seen: mistake ?? right, where };
}

function describeFailure({ name, code, stderr }: SshResult): Text | null {
  return code === 0 ? null : { en: `${name}: ${getLastLine(stderr)}`, zh: `${name}：${getLastLine(stderr)}` };
}
