/** Checks the services of a cluster. Most clusters have none, so their code is loaded only when it is needed. */

import { type Runtime, waitFor } from "../../src/runtime/index.ts";
import type { Service } from "../../src/services/index.ts";
import type { Daemon } from "../cluster/layout.ts";
import { findServiceHome, listServiceDaemons } from "../cluster/service-daemons.ts";
import type { LaunchedDaemon } from "../machine/launch-daemon.ts";
import { type Action, listStartedDaemons, type Plan } from "../plan/actions.ts";
import { listPackageSets, planDownloads } from "../plan/downloads.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { acceptsConnections } from "./daemon-watch.ts";
import { daemonExitedError } from "./start-errors.ts";

const loadServices = () => import("../../src/services/servers.ts");
const startTimeoutMs = 60_000;
const pollMs = 100;

/**
 * Throws SL-SERVICE-RUNS, SL-SERVICE-MISSING and SL-APACHE-JAVA for a service among these daemons.
 * A server that `actions` install counts as present.
 */
export async function requireStartableServices(
  runtime: Runtime,
  daemons: readonly Daemon[],
  actions: readonly Action[] = [],
): Promise<void> {
  const services = listServiceDaemons(daemons).map(({ role }) => role);
  const planned = listPackageSets([{ actions }]).map(({ name }) => name);
  if (services.length > 0) await (await loadServices()).requireStartable(runtime, services, planned);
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
  const found = listServiceDaemons(daemons).map(async ({ role, folder }) =>
    (await (await loadServices()).isDaemonServing(runtime, role, folder)) ? [] : [role],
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
