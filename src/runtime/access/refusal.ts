/** The messages for a refused connection: one for the client, and one for the cluster's log. This code is pure. */

import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type ServiceName, serviceNames } from "./allow-list.ts";

export interface Refusal {
  readonly cluster: string;
  /** The client's address, as the cluster has seen it. */
  readonly address: string;
  /** Absent for the cluster's internal ports. */
  readonly service?: ServiceName | undefined;
}

/** Returns the command with which the cluster's owner can allow the refused address. */
export function formatAllowCommand({ cluster, address, service }: Refusal): string {
  return `storm-lab allow ${address}${service === undefined ? "" : ` --service ${service}`} --cluster ${cluster}`;
}

/** Returns the message for the refused client. Machine-to-machine protocols send the English text. */
export function describeRefusal(refusal: Refusal): Text {
  const { cluster, address } = refusal;
  const command = formatAllowCommand(refusal);
  return {
    en: `The cluster ${cluster} does not allow the address ${address}. To let you in, its owner types: ${command}`,
    zh: `集群 ${cluster} 不允许地址 ${address} 连接。要让你连接，请它的所有者输入：${command}`,
  };
}

const refusalPattern =
  /^The cluster \S+ does not allow .* storm-lab allow ([\da-f:.]+)(?: --service (\w+))? --cluster ([a-z\d-]+)\n?$/;

/** Reads what `describeRefusal` has written in English. Returns null if the text is something else. */
export function parseRefusal(text: string): Refusal | null {
  const [, address, named, cluster] = refusalPattern.exec(text) ?? [];
  if (address === undefined || cluster === undefined) return null;
  return { cluster, address, service: serviceNames.find((name) => name === named) };
}

/** `where` names the server, such as `Nimbus at node1:6627`. */
export const notAllowedError = defineError({
  code: "SL-NOT-ALLOWED",
  meaning: {
    en: "A cluster refuses this machine's address. It accepts only its own hosts and its allow list.",
    zh: "集群拒绝了本机的地址。它只接受自己的主机和允许列表里的地址。",
  },
  hint: {
    en: "Check that you mean this cluster. The owner can let you in with `storm-lab allow ADDRESS`.",
    zh: "先确认你要连的是这个集群。它的所有者可以用 storm-lab allow 地址 允许你连接。",
  },
  exitCode: exitCodes.access,
  describe: (where: string, refusal: Refusal) => {
    const { cluster, address } = refusal;
    const command = formatAllowCommand(refusal);
    return {
      what: { en: `${where} refuses the address ${address}`, zh: `${where} 拒绝了地址 ${address}` },
      why: {
        en: `the cluster ${cluster} accepts only its own hosts and the addresses on its allow list`,
        zh: `集群 ${cluster} 只接受它自己的主机和允许列表里的地址`,
      },
      hint: suggest(
        {
          en: "check that you mean this cluster. To let you in, its owner types: {0}",
          zh: "先确认你要连的是这个集群。要让你连接，请它的所有者输入：{0}",
        },
        command,
      ),
    };
  },
});

/** Formats the log line for a refusal. Java workers write the same line, and the doctor parses it. */
export function formatRefusalLine(address: string, port: number, service: ServiceName | undefined): string {
  const target = service === undefined ? `port ${port}` : `port ${port} (${service})`;
  return `Refused a connection from ${address} to ${target}: the address is not on the cluster's allow list`;
}

/**
 * Formats the refusal for a hosts-only port. The doctor ignores this line, because `storm-lab allow` would not help.
 */
export function formatHostsOnlyLine(address: string, port: number): string {
  return `Closed a connection from ${address} to port ${port}: only the cluster's own hosts may use it`;
}
