/**
 * Injects and heals faults in a cluster. Processes are killed and paused with signals. Network faults are applied
 * inside storm-lab's processes and, on hosts, also by firewall rules that affect all programs.
 */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import type { NetworkFault } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { readNetworkFaults } from "../processes/fault-file.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { ProcessRow, Site } from "../site/site.ts";
import { requireNode } from "./choose.ts";
import { createSite } from "./create-site.ts";

export interface AddedFault {
  readonly fault: NetworkFault;
  /** True means that the fault concerns every program on the machines, not only the cluster's own. */
  readonly isForAll: boolean;
}

/**
 * Adds a fault between nodes `a` and `b`; an empty `b` means all other nodes. Throws SL-CLUSTER-TARGET for an unknown
 * node, and SL-FAULT-APACHE.
 */
export async function addNetworkFault(
  context: ProvisionContext,
  layout: ClusterLayout,
  request: Pick<NetworkFault, "kind" | "a" | "b" | "delayMs">,
): Promise<AddedFault> {
  const a = request.a.map((name) => requireNode(layout, name).name);
  const named = request.b.map((name) => requireNode(layout, name).name);
  const site = createSite(context, layout);
  requireFaultSupport(layout, site, request.kind);
  const names = layout.nodes.map(({ name }) => name);
  const b = named.length > 0 ? named : names.filter((name) => !a.includes(name));
  const before = await readNetworkFaults(context, layout);
  const id = Math.max(0, ...before.map((fault) => fault.id)) + 1;
  const fault = { ...request, a, b, id };
  const walled = await site.setFaults([...before, fault]);
  return { fault, isForAll: [fault.a, fault.b].some((side) => side.every((name) => walled.has(name))) };
}

/**
 * Checks that the fault is possible. Apache's programs can be partitioned only by host firewalls, and never delayed.
 */
function requireFaultSupport({ software }: ClusterLayout, { hasFirewalls }: Site, kind: NetworkFault["kind"]): void {
  // Kafka does not prevent faults: it runs either outside the nodes, or behind proxies that apply the faults.
  if (software.every(({ program }) => program === "apache-kafka") || (hasFirewalls && kind === "partition")) return;
  throw faultApacheError();
}

/** Heals the fault with this `id`, or all faults, and returns the healed faults. */
export async function healNetwork(
  context: ProvisionContext,
  layout: ClusterLayout,
  id: number | null,
): Promise<NetworkFault[]> {
  const before = await readNetworkFaults(context, layout);
  const healed = before.filter((fault) => id === null || fault.id === id);
  await createSite(context, layout).setFaults(before.filter((fault) => !healed.includes(fault)));
  return healed;
}

/** Resumes paused processes and starts stopped daemons. */
export async function healProcesses(
  context: ProvisionContext,
  layout: ClusterLayout,
  rows: readonly ProcessRow[],
): Promise<string[]> {
  const paused = rows.filter(({ state }) => state === "paused");
  const stopped = rows.filter(({ state, role }) => state === "stopped" && role !== "worker");
  const site = createSite(context, layout);
  return [...(await site.signal(paused, "SIGCONT")), ...(await site.start(stopped))];
}

const faultApacheError = defineError({
  code: "SL-FAULT-APACHE",
  meaning: {
    en: "storm-lab cannot partition or delay connections between Apache's own programs in this cluster.",
    zh: "在这个集群里，storm-lab 无法切断或延迟 Apache 程序之间的连接。",
  },
  hint: {
    en: "Freeze the node instead with `storm-lab fault pause NODE`. Between separate hosts, `fault partition` works for all programs.",
    zh: "请改用 `storm-lab fault pause NODE` 冻结节点。在多台主机之间，`fault partition` 对所有程序都有效。",
  },
  exitCode: exitCodes.unsupported,
  describe: () => ({
    what: {
      en: "cannot partition or delay the network for Apache's programs in this cluster",
      zh: "在这个集群里，storm-lab 无法切断或延迟 Apache 程序之间的网络",
    },
    why: {
      en: `these faults are implemented inside storm-lab's own daemons; Apache's daemons can only be partitioned, and only \
on separate hosts`,
      zh: "这类故障由 storm-lab 自带的守护进程实现；Apache 的守护进程只支持网络分区，且必须位于不同的主机上",
    },
    hint: suggest(
      {
        en: "run `{0}` to freeze a node; it stops responding to the others, as in a partition",
        zh: "运行 `{0}` 可冻结节点，使其不再响应其他节点，效果类似网络分区",
      },
      "storm-lab fault pause node2",
    ),
  }),
});
