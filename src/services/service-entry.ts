/** The entries of `services` in cluster.yaml. See docs/design/services.md. This code is pure. */
import type { definitions } from "./definitions.ts";
import type { Endpoint } from "./service-definition.ts";

type Service = keyof typeof definitions;

/** A server that the user runs. storm-lab never starts, stops or empties it. */
export interface ExternalServer extends Pick<Endpoint, "user" | "password"> {
  readonly name: Service;
  /** `host:port`, as the cluster's nodes reach it. */
  readonly address: string;
}

/** A name alone means that storm-lab starts the service. */
export type ServiceEntry = Service | ExternalServer;

/** Matches the `address` of an external server. */
export const addressPattern = /^\w[\w.-]*:(?:[1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5])$/;

export function getEntryName(entry: ServiceEntry): Service {
  return typeof entry === "string" ? entry : entry.name;
}

/** Returns true if the cluster has the service, either managed by storm-lab or external. */
export function hasService(entries: readonly ServiceEntry[] | undefined, service: Service): boolean {
  return entries?.some((entry) => getEntryName(entry) === service) ?? false;
}

export function listManagedServices(entries: readonly ServiceEntry[] = []): Service[] {
  return entries.filter((entry) => typeof entry === "string");
}

export function listExternalServers(entries: readonly ServiceEntry[] = []): ExternalServer[] {
  return entries.filter((entry) => typeof entry !== "string");
}

export function toEndpoint({ address, user, password }: ExternalServer): Endpoint {
  const [host = "", port] = address.split(":");
  return { host, port: Number(port), user, password };
}
