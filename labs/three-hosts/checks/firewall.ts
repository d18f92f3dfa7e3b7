/** Checks that no firewall separates the three machines from each other, or from the student's computer. */
import type { FolderCheckContext, Observation, StepResult } from "storm-lab/lab";
import { checkDaemonsRun } from "./cluster.ts";
import { findSshProblem, machines, runOnAll } from "./machines.ts";

/** ZooKeeper's three ports, nimbus, the UI, and a supervisor's own port and its slots. */
const ports = [2181, 2888, 3888, 6627, 8080, 6628, 6700, 6701, 6702, 6703];
/** `submit` and the lab's checks connect to these ports of node1. */
const clientPorts = [6627, 8080];
const connectSeconds = 3;

/**
 * Prints the first blocked port. A refused connection has passed the firewall, since firewalld answers "No route to
 * host", and ufw does not answer at all.
 */
const script = `for node in ${machines.join(" ")}; do for port in ${ports.join(" ")}; do
  said=$(LC_ALL=C timeout ${connectSeconds} bash -c ": </dev/tcp/$node/$port" 2>&1) && continue
  case $said in *refused*) ;; *) echo "blocked $node $port \${said##*: }"; exit ;; esac
done; done`;

export async function checkFirewallOpen(context: FolderCheckContext): Promise<StepResult> {
  const seen = (await findBlockedMachine(context)) ?? (await findBlockedClient(context));
  if (seen === null) return checkDaemonsRun(context);
  const expected = {
    en: "the machines can reach each other's ports, and your computer can reach node1",
    zh: "三台机器能连上彼此的端口，你的电脑能连上 node1",
  };
  return { met: false, expected, seen, where: "ssh node1 firewall-cmd --get-active-zones" };
}

async function findBlockedMachine({ runtime }: FolderCheckContext): Promise<Observation | null> {
  const answers = await runOnAll(runtime, script);
  for (const { name, stdout } of answers) {
    const [, target, port, reason] = /^blocked (\S+) (\d+) (.*)$/m.exec(stdout) ?? [];
    if (target !== undefined)
      return {
        reason: /^(No route to host)?$/.test(reason ?? "") ? "port-blocked" : "port-unreachable",
        en: `${name} cannot reach port ${port} on ${target}: ${reason || "no response"}`,
        zh: `${name} 连不上 ${target} 的端口 ${port}：${reason || "没有应答"}`,
      };
  }
  return findSshProblem(answers);
}

async function findBlockedClient({ runtime }: FolderCheckContext): Promise<Observation | null> {
  for (const port of clientPorts)
    try {
      const socket = await runtime.net.connect({ host: "node1", port, timeoutMs: connectSeconds * 1000 });
      socket.handle({ data: () => {}, close: () => {} });
      socket.destroy();
    } catch (error) {
      if ((error as { code?: string }).code === "ECONNREFUSED") continue;
      return {
        reason: "client-blocked",
        en: `your computer cannot reach port ${port} on node1. Allow its address through the firewall as well`,
        zh: `你的电脑连不上 node1 的端口 ${port}：它的地址也要放行`,
      };
    }
  return null;
}
