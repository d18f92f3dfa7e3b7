/** Finds the addresses and names of a configuration's servers. */
import { listenHost } from "../../../runtime/index.ts";
import type { ZooConfig } from "./config.ts";

/**
 * Returns the address on which a server listens for clients. Null means every address.
 * ZooKeeper uses every address unless the file names one. But when the servers reach each other at loopback addresses,
 * all of them and their clients are on one machine, so this server then listens only there.
 */
export function findClientHost(config: Pick<ZooConfig, "servers" | "clientAddress">, serverId: number): string | null {
  const own = config.servers.get(serverId) ?? [...config.servers.values()][0];
  const configured = config.clientAddress ?? own?.client?.host ?? null;
  return configured !== null || own === undefined ? configured : listenHost(own.host);
}

/** Returns the address for programs on the same machine. */
export function getLocalClientHost(config: Pick<ZooConfig, "servers" | "clientAddress">, serverId: number): string {
  const host = findClientHost(config, serverId);
  return host === null || host === "0.0.0.0" ? "127.0.0.1" : host;
}

/** Returns the servers' names in lower case. */
export function listHostNames({ servers }: ZooConfig): string[] {
  return [...servers.values()]
    .flatMap(({ host, client }) => [host, client?.host ?? host])
    .map((name) => name.toLowerCase());
}
