/** Prepares and watches the services that are daemons of a cluster. Their data stay until the cluster is removed. */

import type { Runtime } from "../../runtime/index.ts";
import { serviceRunsError } from "../errors.ts";
import { getLocalEndpoint, getServiceAddress, type Service, servicePorts } from "../index.ts";
import { isListening } from "../probe.ts";
import type { ServerCommand, ServerOptions } from "../service-definition.ts";
import { isServing, prepareServer, requireServers } from "./drivers.ts";

/**
 * Checks that the services can start once the `planned` servers are installed. Throws SL-SERVICE-RUNS,
 * SL-SERVICE-MISSING, SL-APACHE-JAVA.
 */
export async function requireStartable(
  runtime: Runtime,
  services: readonly Service[],
  planned: readonly string[],
): Promise<void> {
  for (const service of services) await requireFreePort(runtime, service);
  await requireServers(
    runtime,
    services.filter((service) => !planned.includes(service)),
  );
}

/**
 * Returns the command that replaces the daemon's process. Throws SL-ZK-UNREACHABLE, and the errors of
 * `requireStartable`.
 */
export async function prepareServiceDaemon(
  runtime: Runtime,
  service: Service,
  options: Omit<ServerOptions, "port" | "isDurable">,
): Promise<ServerCommand> {
  // Check the port here because the start scripts do not, and a running broker's znode must not be deleted.
  await requireFreePort(runtime, service);
  return prepareServer(runtime, service, { ...options, port: servicePorts[service], isDurable: true });
}

/** Returns true if the service is ready with the data in its working `folder`. */
export function isDaemonServing(runtime: Runtime, service: Service, folder: string): Promise<boolean> {
  return isServing(runtime, service, getLocalEndpoint(service), folder);
}

async function requireFreePort(runtime: Runtime, service: Service): Promise<void> {
  if (await isListening(runtime, getLocalEndpoint(service)))
    throw serviceRunsError(service, getServiceAddress(service));
}
