/** Has the hosts of a cluster connect to each other, to find firewalls. It needs neither root nor storm-lab there. */
import { computeGateState, type Runtime } from "../../src/runtime/index.ts";
import { createProblem, type Problem } from "../../src/storm/health/index.ts";
import { toInternalLayout } from "../cluster/compute-layout.ts";
import { getFirewallMarkerPath } from "../cluster/firewall-script.ts";
import {
  type ClusterLayout,
  type Daemon,
  getFolderOnNode,
  listAllDaemons,
  type PlannedPort,
} from "../cluster/layout.ts";
import { getNodeHostName } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { listBlockedLinks, type ProbedHost, reportBlockedLinks } from "../host-problems/network-rules.ts";
import { networkScript, parseNetworkReport } from "../host-problems/network-script.ts";
import { readNetworkFaults } from "../processes/fault-file.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { runScript, type ScriptTarget } from "../site/run-script.ts";
import { readWholeLayout } from "./whole-layout.ts";

export interface NetworkHost extends Omit<ProbedHost, "report"> {
  /** The ports that the other hosts must reach. */
  readonly ports: readonly number[];
  /** Null if this machine cannot run scripts there. */
  readonly access: ScriptTarget | null;
  /** The addresses from which the user has cut the host off on purpose. Default: none. */
  readonly cutFrom?: readonly string[];
  /** The marker file of the cluster's firewall.sh on the host. Default: none. */
  readonly marker?: string;
}

const uncheckedLinks = {
  subject: { en: "connections to the other hosts", zh: "与其他主机的连接" },
  problem: {
    en: "the host did not respond in time, or lacks bash, getent or timeout",
    zh: "主机未及时响应，或未安装 bash、getent 或 timeout",
  },
};

/**
 * Probes a cluster on SSH hosts, except for `lostNodes`; other clusters have no such problems. If `layout` is one
 * node's part, only this machine's connections are tried.
 */
export async function findNetworkProblems(
  context: ProvisionContext,
  layout: ClusterLayout,
  lostNodes: readonly string[] = [],
): Promise<Problem[]> {
  const whole = await readWholeLayout(context.runtime, layout);
  if (!getTraits(whole.spec).usesHostList) return [];
  const within = toInternalLayout(whole);
  const { spec, nodes } = within;
  const plan = { v: 1, nodes: [], faults: await readNetworkFaults(context, layout) } as const;
  const hosts = nodes.flatMap(({ name, address }, index): NetworkHost[] => {
    if (lostNodes.includes(name)) return [];
    const ports = listAllDaemons(within)
      .flatMap(listRequiredPorts)
      .filter(({ host }) => host === address);
    const local = name === layout.nodes[0]?.name ? "local" : null;
    return [
      {
        name: getNodeHostName(whole, name),
        address,
        ports: ports.map(({ port }) => port),
        marker: getFirewallMarkerPath(getFolderOnNode(whole, index + 1)),
        access: whole === layout ? () => context.hosts.getHost(spec, index + 1) : local,
        cutFrom: nodes.filter((other) => computeGateState(plan, name, other.name).cut).map((other) => other.address),
      },
    ];
  });
  return probeNetwork(context.runtime, hosts);
}

/**
 * A link counts as blocked only if it fails twice, because a machine may be busy or a daemon may be starting.
 */
export async function probeNetwork(runtime: Runtime, hosts: readonly NetworkHost[]): Promise<Problem[]> {
  const probe = async ({ name, address, access, cutFrom = [], marker = "" }: NetworkHost): Promise<ProbedHost> => {
    const targets = hosts.filter((each) => each.ports.length > 0 && !cutFrom.includes(each.address));
    const args = [marker, ...targets.map((each) => [each.address, ...each.ports].join(" "))];
    const output = access === null ? null : await runScript(runtime, access, networkScript, args);
    return { name, address, report: output === null ? null : parseNetworkReport(output) };
  };
  const first = await Promise.all(hosts.map(probe));
  const suspects = listBlockedLinks(first);
  const last = suspects.length === 0 ? first : await Promise.all(hosts.map(probe));
  const links = listBlockedLinks(last).filter(({ source, target, attempt }) =>
    suspects.some(
      (each) =>
        each.source.name === source.name && each.target.name === target.name && each.attempt.port === attempt.port,
    ),
  );
  const unchecked = hosts.filter(({ access }, index) => access !== null && last[index]?.report === null);
  return [
    ...reportBlockedLinks(last, links),
    ...unchecked.map(({ name }) => ({
      ...createProblem("warning", "SL-DOCTOR-UNCHECKED", { role: "host" }, uncheckedLinks),
      on: name,
    })),
  ];
}

/** Omits the ports of metrics and web pages, because topologies run without them. */
function listRequiredPorts({ role, ports }: Daemon): readonly PlannedPort[] {
  if (role === "ui") return [];
  // The first two are for clients and workers, and the third is for HTTP.
  if (role === "drpc") return ports.slice(0, 2);
  return role === "proxy" ? ports : ports.filter(({ isInner }, index) => index === 0 || isInner);
}
