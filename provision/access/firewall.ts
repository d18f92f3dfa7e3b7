/** Runs firewall.sh on the machines of a cluster that has Apache's daemons. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import { platform, type Runtime } from "../../src/runtime/index.ts";
import { runTool } from "../../src/software/index.ts";
import { firewallAppliedCode, getFirewallMarkerPath, getFirewallScriptPath } from "../cluster/firewall-script.ts";
import { type ClusterLayout, getFolderOnNode } from "../cluster/layout.ts";
import { listUncheckedDaemons } from "../cluster/open-ports.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/**
 * `applied`: every host has the rules. `available`: storm-lab has root access and could apply them. `none`: the rules
 * cannot be applied, or are not needed.
 */
export type FirewallState = "applied" | "available" | "none";

interface ScriptRun {
  readonly node: string;
  /** The path of firewall.sh on that node. */
  readonly script: string;
  readonly code: number | null;
  readonly output: string;
}

/** Returns the state of the firewall rules without changing them. */
export async function checkFirewall(context: ProvisionContext, layout: ClusterLayout): Promise<FirewallState> {
  const codes = (await runEverywhere(context, layout, "check")).map(({ code }) => code);
  if (codes.length === 0 || codes.some((code) => code !== 0 && code !== firewallAppliedCode)) return "none";
  return codes.includes(0) ? "available" : "applied";
}

/**
 * Applies the rules on each machine that has Apache's daemons. Rejects with SL-FIREWALL, or with a host's connection
 * error.
 */
export async function applyFirewall(context: ProvisionContext, layout: ClusterLayout): Promise<void> {
  const failed = (await runEverywhere(context, layout, "apply")).find(({ code }) => code !== 0);
  if (failed !== undefined) throw firewallError("apply", failed);
}

/**
 * Updates this machine's firewall rules to match `layout`, if the rules were applied before. `isRemoved` means that the
 * cluster is being removed from the machine. Rejects with SL-FIREWALL.
 */
export async function updateFirewall(runtime: Runtime, layout: ClusterLayout, isRemoved: boolean): Promise<void> {
  if ((await runtime.fs.stat(getFirewallMarkerPath(layout.folder))) === null) return;
  const command = isRemoved || !layout.daemons.some(({ args }) => args.includes("--apache")) ? "remove" : "apply";
  const run = await runHere(runtime, layout, command);
  if (run.code !== 0) throw firewallError(command, run);
}

async function runEverywhere(context: ProvisionContext, layout: ClusterLayout, command: string): Promise<ScriptRun[]> {
  const daemons = listUncheckedDaemons(layout);
  if (daemons.length === 0) return [];
  if (getTraits(layout.spec).sharesMachine) return [await runHere(context.runtime, layout, command)];
  const runs = layout.nodes.map(async ({ name: node }, index) => {
    if (!daemons.some((daemon) => daemon.node === node)) return [];
    const host = await context.hosts.getHost(layout.spec, index + 1);
    const script = getFirewallScriptPath(getFolderOnNode(layout, index + 1));
    const { code, stderr } = await host.run(["sh", script, command]);
    return [{ node, script, code, output: stderr }];
  });
  return (await Promise.all(runs)).flat();
}

async function runHere(runtime: Runtime, { folder, nodes }: ClusterLayout, command: string): Promise<ScriptRun> {
  const script = getFirewallScriptPath(folder);
  const run = platform === "linux" ? await runTool(runtime, "sh", [script, command]) : null;
  return { node: nodes[0]?.name ?? "localhost", script, code: run?.code ?? null, output: run?.output ?? "no iptables" };
}

const firewallError = defineError({
  code: "SL-FIREWALL",
  meaning: {
    en: "The firewall rules for Apache's daemons could not be changed.",
    zh: "无法修改 Apache 守护进程的防火墙规则。",
  },
  hint: {
    en: "This requires iptables and either root or passwordless sudo. Run firewall.sh in the cluster folder with sudo.",
    zh: "此操作需要 iptables，以及 root 或免密 sudo 权限。请用 sudo 运行集群文件夹中的 firewall.sh。",
  },
  exitCode: exitCodes.access,
  describe: (command: string, { node, script, output }: ScriptRun) => {
    const [cause] = output.trim().split("\n");
    const line = `sudo sh ${script} ${command}`;
    return {
      what: { en: `could not change the firewall on ${node}: ${cause}`, zh: `无法修改 ${node} 的防火墙：${cause}` },
      why: {
        en: "this requires iptables and either root or passwordless sudo",
        zh: "此操作需要 iptables，以及 root 或免密 sudo 权限",
      },
      hint: { en: `run this on that machine: ${line}`, zh: `请在该机器上运行：${line}` },
    };
  },
});
