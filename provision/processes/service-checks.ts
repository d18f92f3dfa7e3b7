/** Checks the services of a cluster. Most clusters have none, so their code is loaded only when it is needed. */

import { must } from "../../src/platform/base/index.ts";
import { type Runtime, readTextIfExists, waitFor } from "../../src/runtime/index.ts";
import type { Service } from "../../src/services/index.ts";
import type { ClusterLayout, Daemon } from "../cluster/layout.ts";
import { findServiceHome, listServiceDaemons, type ProxyForward } from "../cluster/service-daemons.ts";
import type { LaunchedDaemon } from "../machine/launch-daemon.ts";
import { readPidFile } from "../machine/managed-process.ts";
import { type Action, listStartedDaemons, type Plan } from "../plan/actions.ts";
import { listPackageSets, planDownloads } from "../plan/downloads.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { acceptsConnections } from "./daemon-watch.ts";
import { daemonExitedError } from "./start-errors.ts";

const loadServices = () => import("../../src/services/servers.ts");
const startTimeoutMs = 60_000;
const pollMs = 100;

/**
 * Throws SL-SERVICE-RUNS, SL-SERVICE-ACCOUNT, SL-SERVICE-MISSING and SL-APACHE-JAVA for a service or proxy among the
 * `starting` daemons of `layout`. A server that `actions` install counts as present.
 */
export async function requireStartableServices(
  runtime: Runtime,
  layout: ClusterLayout,
  starting: readonly Daemon[],
  actions: readonly Action[] = [],
  freedPorts: readonly number[] = [],
): Promise<void> {
  const proxy = layout.daemons.find(({ role }) => role === "proxy");
  const isProxyStarting = proxy !== undefined && starting.includes(proxy);
  const services = listServiceDaemons(layout.daemons).filter(
    (daemon) => starting.includes(daemon) || (isProxyStarting && daemon.ports[0]?.isProxied),
  );
  if (services.length === 0) return;
  const { requireFreePort, requireServers } = await loadServices();
  const held = proxy === undefined ? [] : await listProxyPorts(runtime, proxy);
  for (const { role, ports } of services)
    for (const { port, isProxied } of ports)
      if (!(isProxied && [...held, ...freedPorts].includes(port))) await requireFreePort(runtime, role, port);
  const planned: string[] = listPackageSets([{ actions }]).map(({ name }) => name);
  const unplanned = services.filter((daemon) => starting.includes(daemon) && !planned.includes(daemon.role));
  await requireServers(
    runtime,
    unplanned.map(({ role }) => role),
  );
}

/** Returns the ports that a running proxy has now. They may differ from those of the desired layout. */
async function listProxyPorts(
  runtime: Runtime,
  { id, pidFile, configFiles: [config = ""] }: Daemon,
): Promise<number[]> {
  const text = (await readPidFile(runtime, id, pidFile)) === null ? null : await readTextIfExists(runtime.fs, config);
  return (JSON.parse(text ?? "[]") as ProxyForward[]).map(({ port }) => port);
}

/** Returns a plan that first installs the servers which this machine lacks for the daemons that `plan` starts. */
export async function withMissingServers(context: ProvisionContext, plan: Plan): Promise<Plan> {
  const started = listStartedDaemons(plan.actions);
  const services = listServiceDaemons(started).map(({ role }) => role);
  if (services.length === 0) return plan;
  const missing = await (await loadServices()).listMissingServers(context.runtime, context.home, services);
  const actions = missing.map((server): Action => ({ kind: "packages", ...server, labHome: context.home }));
  const downloads = await planDownloads(context, listPackageSets([{ actions }]));
  return { ...plan, actions: [...downloads, ...actions, ...plan.actions] };
}

/** Returns the services among these daemons that do not respond. */
export async function findSilentServices(runtime: Runtime, daemons: readonly Daemon[]): Promise<Service[]> {
  const found = listServiceDaemons(daemons).map(async ({ role, folder, ports }) =>
    (await (await loadServices()).isServing(runtime, role, must(ports[0], "a port"), folder)) ? [] : [role],
  );
  return (await Promise.all(found)).flat();
}

/** Waits until the services among `daemons` serve, since the user's next command needs them. Throws SL-DAEMON-ENDED. */
export async function waitForServices(
  runtime: Runtime,
  daemons: readonly Daemon[],
  launched: readonly LaunchedDaemon[],
): Promise<void> {
  await waitUnlessEnded(runtime, launched, async () => (await findSilentServices(runtime, daemons)).length === 0);
  await finishServiceStarts(runtime, daemons);
}

/** Creates Kafka's class archive if it is missing. Call it once the services among `daemons` are ready. */
export async function finishServiceStarts(runtime: Runtime, daemons: readonly Daemon[]): Promise<void> {
  for (const daemon of listServiceDaemons(daemons)) {
    const home = findServiceHome(daemon);
    if (home !== undefined) await (await loadServices()).finishStart(runtime, daemon.role, home);
  }
}

/** Waits until the proxy among `daemons` is listening, which can be checked only on its own node. */
export async function waitForProxy(
  runtime: Runtime,
  daemons: readonly Daemon[],
  launched: readonly LaunchedDaemon[],
): Promise<void> {
  const lastPort = daemons.find(({ role }) => role === "proxy")?.ports.at(-1);
  if (lastPort === undefined) return;
  await waitUnlessEnded(runtime, launched, () => acceptsConnections(runtime, lastPort));
}

async function waitUnlessEnded(
  runtime: Runtime,
  launched: readonly LaunchedDaemon[],
  isReady: () => Promise<boolean>,
): Promise<void> {
  const ended: LaunchedDaemon[] = [];
  for (const one of launched) void one.child.exited.then(() => ended.push(one));
  await waitFor(runtime, { what: "the services", intervalMs: pollMs, timeoutMs: startTimeoutMs }, async () => {
    if (ended[0] !== undefined) throw await daemonExitedError(runtime, ended[0], false);
    return isReady();
  });
}
