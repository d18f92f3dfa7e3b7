/** Resolves the addresses at which a client reaches the nimbuses. This code is pure. */
import type { StormConf } from "./storm-conf.ts";

export interface NimbusAddress {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns the nimbuses to ask for the leader: `nimbus.seeds`, which all share one port, plus any that
 * `storm-lab.client.hosts` maps to a specific port.
 */
export function listNimbusSeeds(conf: StormConf): NimbusAddress[] {
  const port = conf.getNumber("nimbus.thrift.port");
  const further = Object.values(getKnownHosts(conf)).flatMap((address) => parseWithPort(String(address)) ?? []);
  return [...conf.getStrings("nimbus.seeds").map((host) => ({ host, port })), ...further];
}

/** Maps a nimbus's registered host and port to the address that this client should use. */
export function resolveNimbus(conf: StormConf, { host, port }: NimbusAddress): NimbusAddress {
  const address = String(getKnownHosts(conf)[host] ?? host);
  return parseWithPort(address) ?? { host: address, port };
}

function getKnownHosts(conf: StormConf): Readonly<Record<string, unknown>> {
  return conf.get("storm-lab.client.hosts") as Readonly<Record<string, unknown>>;
}

function parseWithPort(address: string): NimbusAddress | null {
  const [, host, port] = /^([^:]+):(\d+)$/.exec(address) ?? [];
  return host === undefined ? null : { host, port: Number(port) };
}
