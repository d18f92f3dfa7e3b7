/** Says which ports of a cluster other machines can reach, and which machines must. This code is pure. */

import type { Text } from "../../src/platform/i18n/index.ts";
import { type ClusterLayout, type PlannedPort, toInternalLayout } from "./layout.ts";
import { getTraits } from "./target-traits.ts";

/**
 * Returns lines for the person who starts the cluster. They are empty when all ports are on loopback addresses, as with processes and
 * containers.
 */
export function openPortLines(layout: ClusterLayout): Text[] {
  const { spec } = layout;
  const { usesHostList, sharesMachine } = getTraits(spec);
  if (usesHostList) return [describeFirewallPorts(toInternalLayout(layout))];
  return sharesMachine && spec.engine === "apache-storm" ? [describeApachePorts(layout)] : [];
}

/** Storm's Thrift servers and workers have no setting for an address. Source: SimpleTransportPlugin, netty.Server of Storm 2.8. */
function describeApachePorts({ daemons }: ClusterLayout): Text {
  const ofStorm = daemons.filter(({ role }) => role === "nimbus" || role === "supervisor");
  const ports = formatPorts(ofStorm.flatMap((daemon) => daemon.ports));
  return {
    en:
      `Apache Storm always listens on every address of this machine: anybody who can connect to port ${ports} ` +
      "can run programs here. Keep others out with a firewall.",
    zh: `Apache Storm 会监听本机的所有地址，而且没有办法改：能连上端口 ${ports} 的人都能在这里运行程序。请用防火墙挡住别人。`,
  };
}

function describeFirewallPorts({ daemons }: ClusterLayout): Text {
  const ports = daemons.flatMap((daemon) => daemon.ports);
  const all = formatPorts(ports);
  const users = formatPorts(ports.filter(({ isInner }) => isInner !== true));
  return {
    en:
      `Firewall: open ports ${all} between the hosts, and ports ${users} for users of the cluster. ` +
      "Block everybody else: anybody who can connect to these ports can run programs there.",
    zh: `防火墙：各主机之间需要端口 ${all}；使用集群的人需要 ${users}。不要让其他人进来：能连上这些端口的人都能在那里运行程序。`,
  };
}

/** Writes a list such as `2181, 6700-6703`. */
function formatPorts(ports: readonly Pick<PlannedPort, "port">[]): string {
  const sorted = [...new Set(ports.map(({ port }) => port))].sort((a, b) => a - b);
  return toPortRanges(sorted).join(", ");
}

/** Joins neighbours in the list, such as 6700 to 6703, into `6700-6703`. */
export function toPortRanges(ports: readonly number[]): string[] {
  const ranges: Array<{ first: number; last: number }> = [];
  for (const port of ports) {
    const before = ranges.at(-1);
    if (before !== undefined && before.last === port - 1) before.last = port;
    else ranges.push({ first: port, last: port });
  }
  return ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`));
}
