/** Checks, before anything changes, that the ports of the services are free on each node. */
import type { Service } from "../../../src/services/index.ts";
import { serviceRunsError } from "../../../src/services/servers.ts";
import type { ClusterLayout } from "../../cluster/layout.ts";
import { getHostName } from "../../cluster/node-part.ts";
import { getClusterServices, getServiceEndpoint } from "../../cluster/service-daemons.ts";
import type { HostPart } from "../../plan/actions.ts";
import type { ProvisionContext } from "../../site/provision-context.ts";
import { openPartHost } from "../cluster-parts.ts";
import { listListeners } from "../listeners.ts";

/** Throws SL-SERVICE-RUNS if a service's port is taken on a node. Also rejects if a host is unreachable. */
export async function requireServices(
  context: ProvisionContext,
  layout: ClusterLayout,
  parts: readonly HostPart[],
): Promise<void> {
  const { services } = getClusterServices(layout);
  const running = parts.filter(({ actions }) => !actions.some(({ kind }) => kind === "machine"));
  for (const part of running) await requireFreePorts(context, part, services);
}

/** Checks the service ports on a node, except for those that the cluster's own proxy already uses. */
async function requireFreePorts(
  context: ProvisionContext,
  part: HostPart,
  services: readonly Service[],
): Promise<void> {
  const config = part.layout.daemons.find(({ role }) => role === "proxy")?.configFiles[0];
  const write = part.actions.filter((action) => action.kind === "file").find(({ path }) => path === config);
  if (write === undefined) return;
  const listeners = await listListeners(await openPartHost(context, part));
  const taken = listeners.map(({ port }) => port);
  const getPort = (service: Service) => getServiceEndpoint(part.layout.spec, service).port;
  const added = services.filter((service) => !write.before?.includes(`"port": ${getPort(service)},`));
  const blocked = added.find((service) => taken.includes(getPort(service)));
  if (blocked === undefined) return;
  const host = getHostName(part);
  const port = getPort(blocked);
  const isLoopback = listeners.every((each) => each.port !== port || each.isLoopback);
  throw serviceRunsError(blocked, `${host}:${port}`, host, isLoopback);
}
