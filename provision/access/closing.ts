/** A cluster of an older version accepts everybody. Before it gets its allow list, this finds out who would be shut out. */
import { isStormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { getAllowListPath, isLoopback, parseSubnet, parseTcpTable, tcpTableFiles } from "../../src/runtime/index.ts";
import { formatAllowEntry } from "../cluster/allow-list.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { type ClusterLayout, toInternalLayout } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { listSteps, type Plan } from "../plan/actions.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/** True: the plan gives a node that already has the cluster its first allow list. */
export function isClosing(plan: Plan, { folder }: ClusterLayout): boolean {
  const writes = listSteps(plan).flatMap(({ node, action }) => (action.kind === "file" ? [{ node, ...action }] : []));
  const isNew = (node: string | null, path: string) =>
    writes.some((write) => write.node === node && write.path === path && write.before === null);
  return writes.some(({ node }) => isNew(node, getAllowListPath(folder)) && !isNew(node, `${folder}/start-all.sh`));
}

/**
 * True: other machines can reach a node that has the cluster, but no allow list. So that node accepts everybody. Hosts that cannot be
 * reached do not count.
 */
export async function lacksAllowList(
  { runtime, hosts }: ProvisionContext,
  { spec, folder, nodes }: ClusterLayout,
): Promise<boolean> {
  const path = getAllowListPath(folder);
  if (!getTraits(spec).usesHostList) return hasOpenUi(spec) && (await runtime.fs.stat(path)) === null;
  const answers = nodes.map(async (_, index) => {
    try {
      const host = await hosts.getHost(spec, index + 1);
      return (await host.run(["test", "-e", `${folder}/start-all.sh`, "-a", "!", "-e", path])).code === 0;
    } catch (error) {
      if (isStormLabError(error)) return false;
      throw error;
    }
  });
  return (await Promise.all(answers)).includes(true);
}

function hasOpenUi(spec: ClusterSpec): boolean {
  return getTraits(spec).sharesMachine && !isLoopback(String(spec.storm["ui.host"] ?? "localhost"));
}

/** Returns what the person must agree to, such as `close the cluster …`. Null: the plan shuts nobody out. */
export async function describeClosing(
  context: ProvisionContext,
  layout: ClusterLayout,
  plan: Plan,
): Promise<Text | null> {
  const { spec } = layout;
  const { usesHostList } = getTraits(spec);
  if (!(usesHostList || hasOpenUi(spec)) || !isClosing(plan, layout)) return null;
  const entries = spec.allow.map(formatAllowEntry);
  const peers = usesHostList ? await listOutsidePeers(context, layout) : [];
  const allow = `storm-lab allow ADDRESS --cluster ${spec.name}`;
  const [now, nowZh] =
    peers.length === 0 ? ["", ""] : [`; connected now: ${peers.join(", ")}`, `；现在连着的有：${peers.join("、")}`];
  const [own, ownZh] = usesHostList
    ? ["; also browsers and Java programs on this machine", "，也包括本机的浏览器和 Java 程序"]
    : ["", ""];
  return {
    en: `shut out everybody but ${["the cluster's hosts", ...entries].join(", ")}${own}${now} (${allow} keeps somebody in)`,
    zh: `拒绝除${["集群自己的主机", ...entries].join("、")}以外的所有连接${ownZh}${nowZh}（${allow} 可以保留某个地址）`,
  };
}

/** Prints the host's connections, a NUL, and the addresses of the names in its arguments. */
const script = `cat ${tcpTableFiles.join(" ")} 2>/dev/null; printf '\\0'
for name; do getent ahosts "$name" | cut -d ' ' -f 1; done`;

/** Returns texts such as `192.168.1.50 (port 8080)`, for connections of addresses that are neither hosts nor in any entry of the list. */
async function listOutsidePeers(context: ProvisionContext, layout: ClusterLayout): Promise<string[]> {
  const { spec, nodes, daemons } = toInternalLayout(layout);
  const ports = new Set(daemons.flatMap((daemon) => daemon.ports.map(({ port }) => port)));
  if (spec.allow.some(({ from }) => from === "all")) return [];
  const sources = [...nodes.map(({ address }) => address), ...spec.allow.map(({ from }) => from)];
  const names = sources.filter((source) => parseSubnet(source) === null);
  const found = await Promise.all(
    nodes.map(async (_, index) => {
      const host = await context.hosts.getHost(spec, index + 1);
      const [table = "", addresses = ""] = (await host.run(["sh", "-c", script, "sh", ...names])).stdout.split("\0");
      const subnets = [...sources, ...addresses.split("\n")].flatMap((source) => parseSubnet(source) ?? []);
      return parseTcpTable(table)
        .filter(({ state, localPort }) => state !== "listening" && ports.has(localPort))
        .filter(
          ({ localAddress, remoteAddress: peer }) =>
            peer !== localAddress && !isLoopback(peer) && !subnets.some((has) => has(peer)),
        );
    }),
  );
  return [...Map.groupBy(found.flat(), ({ remoteAddress }) => remoteAddress)].map(
    ([peer, all]) => `${peer} (port ${[...new Set(all.map(({ localPort }) => localPort))].join(", ")})`,
  );
}
