/**
 * Lays out Kafka, Redis and MySQL as daemons of a cluster. Each has its files and its data in `node1/NAME`. Nodes with
 * machines of their own reach them through proxies. This code is pure.
 */

import { must, verbatim } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import {
  getService,
  getServiceAddress,
  isService,
  listExternalServers,
  type Service,
  serviceHost,
  servicePorts,
  serviceTitles,
} from "../../src/services/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import type { ClusterLayout, Daemon, Node, PlannedPort } from "./layout.ts";
import { getTraits } from "./target-traits.ts";

type ZooKeepers = ClusterLayout["zooKeepers"];

export interface ClusterServices {
  readonly services: readonly Service[];
  /**
   * The ZooKeeper servers that Kafka uses, as `host:port,host:port`. With classic ports, the first is 127.0.0.1:2181.
   */
  readonly zooKeeper: string;
}

/** Returns the services that storm-lab runs for the cluster, whether they run at the moment or not. */
export function getClusterServices({ daemons, zooKeepers }: ClusterLayout): ClusterServices {
  return { services: listServiceDaemons(daemons).map(({ role }) => role), zooKeeper: formatServers(zooKeepers) };
}

/** Describes the address at which programs reach a service. */
export function describeServiceAddress({ spec }: ClusterLayout, service: Service): Text {
  const external = listExternalServers(spec.services).find(({ name }) => name === service);
  if (external !== undefined)
    return { en: `${external.address} (your own server)`, zh: `${external.address}（你自己的服务器）` };
  const address = getServiceAddress(service);
  if (getTraits(spec).sharesMachine) return verbatim(address);
  return { en: `${address} on every node; it runs on node1`, zh: `每个节点上的 ${address}；它运行在 node1 上` };
}

export function listServiceDaemons(daemons: readonly Daemon[]): Array<Daemon & { readonly role: Service }> {
  return daemons.filter((daemon): daemon is Daemon & { readonly role: Service } => isService(daemon.role));
}

/** Returns the service's folder inside the cluster's `folder`. */
export function getServiceFolder(folder: string, service: Service): string {
  return `${folder}/node1/${service}`;
}

/** Returns the service's pid file inside the cluster's `folder`. */
export function getServicePidFile(folder: string, service: Service): string {
  return `${folder}/run/${service}1.pid`;
}

/** `folder` is the cluster's folder, and `kafkaHome` contains Kafka's `lib`. */
export function createServiceDaemon(
  folder: string,
  service: Service,
  kafkaHome: string,
  zooKeepers: ZooKeepers,
): Daemon {
  const own = getServiceFolder(folder, service);
  const { configFile } = getService(service);
  const isKafka = service === "kafka";
  return {
    id: `${service}1`,
    role: service,
    node: "node1",
    args: ["service", service, ...(isKafka ? ["--home", kafkaHome, "--zookeeper", formatServers(zooKeepers)] : [])],
    folder: own,
    outputFile: `${folder}/node1/logs/${service}.log`,
    pidFile: getServicePidFile(folder, service),
    configFiles: configFile === undefined ? [] : [`${own}/${configFile.name}`],
    env: {},
    ports: [planPort(serviceHost, service)],
  };
}

/** Returns the installation folder of a Java service such as Kafka, or undefined for other services. */
export function findServiceHome({ args }: Daemon): string | undefined {
  return args.find((_, index) => args[index - 1] === "--home");
}

/** The content of a node's proxy.json. The proxy listens on, and forwards to, each service's usual port. */
export interface ProxyConfig {
  readonly listenHost: string;
  readonly targetHost: string;
  readonly services: readonly Service[];
}

/** Creates a node's proxy. On node1 it accepts the other nodes; elsewhere it accepts local programs on loopback. */
export function createProxyDaemon(
  folder: string,
  node: Node,
  services: readonly Service[],
  env: Daemon["env"],
): Daemon {
  const id = node.name.replace("node", "proxy");
  const config = `${node.folder}/conf/proxy.json`;
  return {
    id,
    role: "proxy",
    node: node.name,
    args: ["service", "proxy", "--config", config],
    folder: node.folder,
    outputFile: `${node.folder}/logs/proxy.log`,
    pidFile: `${folder}/run/${id}.pid`,
    configFiles: [config],
    env,
    ports: services.map((service) => planPort(node.name === "node1" ? node.address : serviceHost, service)),
  };
}

/** Returns the files of the services and proxies among `daemons`. `layout`: the whole cluster, as its nodes see it. */
export function buildServiceFiles(layout: ClusterLayout, daemons: readonly Daemon[]): DesiredFile[] {
  return daemons.flatMap(({ role, node, configFiles }) => {
    if (role === "proxy") return configFiles.map((path) => ({ path, text: formatProxyConfig(layout, node) }));
    const text = isService(role) ? getService(role).configFile?.format(formatServers(layout.zooKeepers)) : undefined;
    return text === undefined ? [] : configFiles.map((path) => ({ path, text }));
  });
}

function formatProxyConfig(layout: ClusterLayout, node: string): string {
  const { name, address } = must(layout.nodes[0], "node1");
  const [listenHost, targetHost] = node === name ? [address, serviceHost] : [serviceHost, address];
  const config: ProxyConfig = { listenHost, targetHost, services: getClusterServices(layout).services };
  return `${JSON.stringify(config, null, 2)}\n`;
}

function planPort(host: string, service: Service): PlannedPort {
  return { host, port: servicePorts[service], use: verbatim(serviceTitles[service]), isInner: true };
}

function formatServers(zooKeepers: ZooKeepers): string {
  return zooKeepers.map(({ host, clientPort }) => `${host}:${clientPort}`).join(",");
}
