/**
 * Static information about Kafka, Redis and MySQL, which is cheap to import. `servers.ts` starts and uses the servers.
 */
import { definitions } from "./definitions.ts";
import { formatEndpoint, serviceHost, zooKeeperPort } from "./endpoint.ts";
import type { Endpoint, ServiceDefinition } from "./service-definition.ts";

export { formatEndpoint, serviceHost } from "./endpoint.ts";
export type { Endpoint, ResultsQuery, ServerActivity, ServiceContents, ServiceResults } from "./service-definition.ts";

export {
  addressPattern,
  type ExternalServer,
  findExternalEndpoint,
  getEntryName,
  hasService,
  listExternalServers,
  listManagedServices,
  type ServiceEntry,
  toEndpoint,
} from "./service-entry.ts";

export type Service = keyof typeof definitions;

/** A service, or the ZooKeeper that comes with Kafka. */
export type Server = Service | "zookeeper";

export const allServices = Object.keys(definitions) as readonly Service[];

export const serviceTitles = tabulateServices(({ title }) => title);

export const serverTitles: Readonly<Record<Server, string>> = { ...serviceTitles, zookeeper: "ZooKeeper" };

export const servicePorts = { ...tabulateServices(({ port }) => port), zookeeper: zooKeeperPort };

export function isService(name: string): name is Service {
  return Object.hasOwn(definitions, name);
}

export function getService(service: Service): ServiceDefinition {
  return definitions[service];
}

/** Returns true if the service gets a program's databases and the files of `--sql`. */
export function canLoadSql(service: Service): boolean {
  return getService(service).loadsSql === true;
}

/** Maps each service's name to the value that `select` returns for its definition. */
export function tabulateServices<T>(select: (definition: ServiceDefinition) => T): Readonly<Record<Service, T>> {
  return Object.fromEntries(allServices.map((name) => [name, select(definitions[name])])) as Record<Service, T>;
}

/** Returns where the server listens if storm-lab starts it. */
export function getLocalEndpoint(server: Server): Endpoint {
  return { host: serviceHost, port: servicePorts[server] };
}

/** Returns the server's local address, such as `127.0.0.1:9092`. */
export function getServiceAddress(server: Server): string {
  return formatEndpoint(getLocalEndpoint(server));
}
