/**
 * Converts hosts between the form that people type, `student@node1:2222,node2`, and the form in cluster.yaml.
 * This code is pure.
 */
import type { ClusterSpec } from "../../../provision/index.ts";

type HostSpec = ClusterSpec["hosts"][number];

/** Matches `user@host:port`. Host names follow the schema of cluster.yaml, except that they cannot contain a colon. */
const typed = /^(?:([\w.%+-]+)@)?([\w][\w.-]*)(?::(\d{1,5}))?$/;
const portMax = 65_535;

/** Returns null if any item is invalid. A host keeps the extra details of the `known` host with the same name. */
export function parseHosts(text: string, known: readonly HostSpec[] = []): HostSpec[] | null {
  const hosts = text
    .split(/[\s,，、;]+/)
    .filter((token) => token !== "")
    .map((token) => known.find((host) => formatHost(host) === token) ?? parseHost(token));
  return hosts.every((host) => host !== null) ? hosts : null;
}

export function formatHosts(hosts: readonly HostSpec[]): string {
  return hosts.map(formatHost).join(",");
}

function parseHost(token: string): HostSpec | null {
  const [, user, host, port] = typed.exec(token) ?? [];
  if (host === undefined || Number(port ?? 1) < 1 || Number(port ?? 1) > portMax) return null;
  return { host, ...(user === undefined ? {} : { user }), ...(port === undefined ? {} : { port: Number(port) }) };
}

function formatHost({ host, user, port }: HostSpec): string {
  return `${user === undefined ? "" : `${user}@`}${host}${port === undefined ? "" : `:${port}`}`;
}
