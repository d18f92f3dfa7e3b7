/** Makes the system properties that ServicesAgent.java reads. This code is pure. */
import { type ExternalServer, getServiceAddress, type Service } from "../../services/index.ts";

/** Where a program's connections may go. */
export interface Mapping {
  /** The services that storm-lab provides. Without any, connections are only reported. */
  readonly services: readonly Service[];
  /**
   * The loopback ports of private service instances. Even connections to allowed hosts are redirected to them. Default:
   * none.
   */
  readonly privatePorts?: Readonly<Partial<Record<Service, number>>>;
  /** The user's own servers. Only their usual ports on loopback are redirected to them. Default: none. */
  readonly external?: readonly Pick<ExternalServer, "name" | "address">[];
  /** The `host:port` of Kafka's ZooKeeper. Default: the usual port of this machine. */
  readonly zooKeeper?: string | undefined;
  /** Connections to these hosts are not redirected. */
  readonly allowedHosts: readonly string[];
  /** True means that storm-lab has started MySQL, so a missing database may be created. */
  readonly ownsMysql: boolean;
}

export function listMappingOptions(mapping: Mapping): string[] {
  const { services, privatePorts = {}, external = [], zooKeeper, allowedHosts, ownsMysql } = mapping;
  return [
    ...services.map((service) => `service.${service}=${getServiceAddress(service)}`),
    ...Object.entries(privatePorts).map(([service, port]) => `private.${service}=${port}`),
    ...(services.includes("kafka") ? [`service.zookeeper=${zooKeeper ?? getServiceAddress("zookeeper")}`] : []),
    ...external.map(({ name, address }) => `external.${name}=${address}`),
    `allowed.hosts=${allowedHosts.join(",")}`,
    // Create no databases if hosts are allowed, because one of them may run the user's own MySQL.
    `mysql.create=${ownsMysql && allowedHosts.length === 0}`,
  ].map((property) => `-Dstorm-lab.${property}`);
}

/** True if connections are redirected to any server, whether storm-lab or the user runs it. */
export function hasServers({ services, external = [] }: Mapping): boolean {
  return services.length > 0 || external.length > 0;
}
