/** Says where a client reaches the nimbuses. This code is pure. */
import type { StormConf } from "./storm-conf.ts";

export interface NimbusAddress {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns the nimbuses to ask for the leader. All of `nimbus.seeds` have one port,
 * so those that `storm-lab.client.hosts` gives a port of their own are added.
 */
export function listNimbusSeeds(conf: StormConf): NimbusAddress[] {
  const port = conf.getNumber("nimbus.thrift.port");
  const further = Object.values(getKnownHosts(conf)).flatMap((address) => parseWithPort(String(address)) ?? []);
  return [...conf.getStrings("nimbus.seeds").map((host) => ({ host, port })), ...further];
}

/** Returns the address for this client of a nimbus that has registered with this host and port. */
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
