/**
 * Parses and formats hosts in the form `[user@]host[:port]`, which `--hosts`, the wizard and cluster.yaml all accept.
 * This code is pure.
 */
import type { SshHostSpec } from "./cluster-spec.ts";

/** An IPv6 address has at least two colons, and cannot be followed by a port. */
const hostPattern = /^(?:([\w.%+][\w.%+-]*)@)?(?:(\w[\w.-]*)(?::(\d{1,5}))?|((?:[\da-f]*:){2,7}[\da-f.]*(?:%\w+)?))$/i;
const portMax = 65_535;

/** Parses one host. Returns null if the text is malformed, or its port is out of range. */
export function parseHost(text: string): SshHostSpec | null {
  const [, user, name, port, ipv6] = hostPattern.exec(text) ?? [];
  const host = name ?? ipv6;
  if (host === undefined || Number(port ?? 1) < 1 || Number(port ?? 1) > portMax) return null;
  return { host, ...(user === undefined ? {} : { user }), ...(port === undefined ? {} : { port: Number(port) }) };
}

/** Splits a list at spaces, semicolons, and English or Chinese commas. */
export function splitHosts(text: string): string[] {
  return text.split(/[\s,，、;]+/).filter((token) => token !== "");
}

/** Returns null if any item is invalid. A host keeps the extra details of the `known` host with the same name. */
export function parseHosts(text: string, known: readonly SshHostSpec[] = []): SshHostSpec[] | null {
  const hosts = splitHosts(text).map((token) => known.find((host) => formatHost(host) === token) ?? parseHost(token));
  return hosts.every((host) => host !== null) ? hosts : null;
}

export function formatHosts(hosts: readonly SshHostSpec[]): string {
  return hosts.map(formatHost).join(",");
}

function formatHost({ host, user, port }: SshHostSpec): string {
  return `${user === undefined ? "" : `${user}@`}${host}${port === undefined ? "" : `:${port}`}`;
}
