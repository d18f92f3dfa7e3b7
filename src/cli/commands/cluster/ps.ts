/** `storm-lab ps` and `storm-lab clusters` list what runs on this machine. */
import type { CommandContext, CommandInput, CommandSpec } from "../../command.ts";
import { answer, commandSay, tableText } from "../texts.ts";
import { clusterOption, meantLayout, openPlace } from "./place.ts";

export const psCommand: CommandSpec = {
  name: "ps",
  examples: [
    ["ps", { en: "every process of the cluster", zh: "集群的每个进程" }],
    ["ps -o json", { en: "for a program", zh: "供程序使用" }],
  ],
  summary: {
    en: "list every process of a cluster: role, node, process id, ports, topology",
    zh: "列出集群的每个进程：角色、节点、进程号、端口、topology",
  },
  options: [clusterOption],
  run: runPs,
};

export const clustersCommand: CommandSpec = {
  name: "clusters",
  examples: [["clusters", { en: "what runs on this machine", zh: "本机在运行什么" }]],
  summary: { en: "list the clusters of this machine", zh: "列出本机的集群" },
  run: runClusters,
};

async function runPs(context: CommandContext, input: CommandInput): Promise<void> {
  const { portRanges, siteOf } = await import("../../../../provision/index.ts");
  const place = openPlace(context, "ps", { onlyLooks: true });
  const layout = await meantLayout(place, input);
  const rows = await siteOf(place, layout).list();
  const say = commandSay(context);
  const states = { running: say("running"), paused: say("isPaused"), stopped: say("notRunning"), lost: say("isLost") };
  const cells = rows.map(({ id, node, state, pid, ports, topology, isJava }) => [
    isJava ? `${id} (Java)` : id,
    node,
    states[state],
    String(pid ?? "-"),
    portRanges(ports).join(" "),
    topology ?? "",
  ]);
  const heads = [say("processHead"), say("nodeHead"), say("stateHead"), say("pidHead"), say("portsHead"), "topology"];
  answer(context, rows, tableText([heads, ...cells]));
}

async function runClusters(context: CommandContext): Promise<void> {
  const say = commandSay(context);
  const { clusterNames, loadCluster, siteOf } = await import("../../../../provision/index.ts");
  const place = openPlace(context, "clusters", { onlyLooks: true });
  const rows = [];
  for (const name of await clusterNames(place)) {
    const layout = await loadCluster(place, name);
    const processes = await siteOf(place, layout).list();
    const running = processes.filter(({ pid }) => pid !== null).length;
    rows.push({ name, running, processes: processes.length, ports: layout.spec.ports, folder: layout.folder });
  }
  const cells = rows.map(({ name, running, processes, ports, folder }) => [
    name,
    say("someRun", { running, all: processes }),
    String(ports),
    folder,
  ]);
  const heads = [say("clusterHead"), say("processesHead"), say("portsHead"), say("folder")];
  answer(context, rows, rows.length === 0 ? `${say("noClusters")}\n` : tableText([heads, ...cells]));
}
