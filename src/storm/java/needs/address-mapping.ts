/**
 * Says how a program's addresses lead to the services of this machine. ServicesAgent.java reads the properties.
 * This code is pure.
 */
import { type Service, serviceHost, servicePorts } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { isLoopback } from "../../../runtime/index.ts";
import { type Address, formatAddress, type Needs, type Server } from "./find-needs.ts";

/** The services of this machine that the user has asked for. */
export interface Mapping {
  readonly services: readonly Service[];
  /** The ports of Kafka's ZooKeeper servers. Empty means that they are on other machines. Default: the usual one. */
  readonly zooKeeperPorts?: readonly number[];
}

/**
 * Returns options of `java`. A server's usual port leads to it on every host, so an address that the program
 * computes is covered, too.
 */
export function listMappingOptions(needs: Needs, mapping: Mapping): string[] {
  const servers = [...listPorts(mapping)];
  const routes = listRoutes(needs, mapping);
  const ports = new Map([
    ...routes.map(({ from, port }) => [from.port, port] as const),
    ...servers.map(([server, own]) => [servicePorts[server], choosePort(own, servicePorts[server])] as const),
  ]);
  const properties = [
    ...servers.map(([server, [port]]) => `service.${server}=${port}`),
    ...[...ports].flatMap(([from, to]) => [`host-of-port.${from}=${serviceHost}`, `port.${from}=${to}`]),
    ...routes.map(({ from }) => `host.${from.host}=${serviceHost}`),
  ];
  return [...new Set(properties)].map((property) => `-Dstorm-lab.${property}`);
}

/** Returns null if the program names only the addresses at which the services are. */
export function describeMapping(needs: Needs, mapping: Mapping): Text | null {
  const groups = [...Map.groupBy(listRoutes(needs, mapping), ({ port }) => port)].map(
    ([port, routes]) => `${routes.map(({ from }) => formatAddress(from)).join(", ")} → ${serviceHost}:${port}`,
  );
  if (groups.length === 0) return null;
  return {
    en: `The program's addresses lead to this machine: ${groups.join("; ")}`,
    zh: `程序里的地址会被引到本机：${groups.join("；")}`,
  };
}

function listPorts({ services, zooKeeperPorts = [servicePorts.zookeeper] }: Mapping): Map<Server, readonly number[]> {
  const ports = new Map<Server, readonly number[]>(services.map((service) => [service, [servicePorts[service]]]));
  if (ports.has("kafka") && zooKeeperPorts.length > 0) ports.set("zookeeper", zooKeeperPorts);
  return ports;
}

function listRoutes({ services }: Needs, mapping: Mapping): { from: Address; port: number }[] {
  const ports = listPorts(mapping);
  return services
    .filter(({ service }) => ports.has(service))
    .flatMap(({ service, addresses }) =>
      addresses.map((from) => ({ from, port: choosePort(ports.get(service) ?? [], from.port) })),
    )
    .filter(({ from, port }) => port !== from.port || !isLoopback(from.host));
}

/** A worker itself talks to each ZooKeeper server of its cluster, so their ports must stay. */
function choosePort(own: readonly number[], wanted: number): number {
  return own.includes(wanted) ? wanted : (own[0] ?? wanted);
}
