/** Lays out Kafka, Redis and MySQL as daemons of a cluster. Each has its files and its data in `node1/NAME`. This code is pure. */
import {
  isService,
  type Service,
  serviceHost,
  servicePorts,
  serviceTitles,
  verbatim,
} from "../../src/platform/base/index.ts";
import type { DesiredFile } from "../../src/tools/index.ts";
import { formatKafkaConfig, kafkaConfigName } from "../services/kafka-config.ts";
import type { ClusterLayout, Daemon } from "./layout.ts";

type ZooKeepers = ClusterLayout["zooKeepers"];

export interface ClusterServices {
  readonly services: readonly Service[];
  /** The servers that have Kafka's znodes, as `host:port,host:port`. With classic ports, the first is 127.0.0.1:2181. */
  readonly zooKeeper: string;
}

/** Returns the services that the cluster's file names, whether they run at the moment or not. */
export function getClusterServices({ daemons, zooKeepers }: ClusterLayout): ClusterServices {
  return { services: listServiceDaemons(daemons).map(({ role }) => role), zooKeeper: formatServers(zooKeepers) };
}

export function listServiceDaemons(daemons: readonly Daemon[]): Array<Daemon & { readonly role: Service }> {
  return daemons.filter((daemon): daemon is Daemon & { readonly role: Service } => isService(daemon.role));
}

/** `folder`: that of the cluster. `kafkaHome`: the folder with Kafka's `lib`. */
export function createServiceDaemon(
  folder: string,
  service: Service,
  kafkaHome: string,
  zooKeepers: ZooKeepers,
): Daemon {
  const own = `${folder}/node1/${service}`;
  const isKafka = service === "kafka";
  return {
    id: `${service}1`,
    role: service,
    node: "node1",
    args: ["service", service, ...(isKafka ? ["--home", kafkaHome, "--zookeeper", formatServers(zooKeepers)] : [])],
    folder: own,
    outputFile: `${folder}/node1/logs/${service}.log`,
    pidFile: `${folder}/run/${service}1.pid`,
    configFiles: isKafka ? [`${own}/${kafkaConfigName}`] : [],
    env: {},
    ports: [{ host: serviceHost, port: servicePorts[service], use: verbatim(serviceTitles[service]) }],
  };
}

export function buildServiceFiles({ daemons, zooKeepers }: ClusterLayout): DesiredFile[] {
  const paths = daemons.flatMap(({ role, configFiles }) => (role === "kafka" ? configFiles : []));
  return paths.map((path) => ({ path, text: formatKafkaConfig(formatServers(zooKeepers)) }));
}

function formatServers(zooKeepers: ZooKeepers): string {
  return zooKeepers.map(({ host, clientPort }) => `${host}:${clientPort}`).join(",");
}
