/** Starts the services for one run of `local` or `dev`. They start empty, and are removed afterwards. */

import { getErrorMessage } from "../../platform/base/index.ts";
import { listFolderIfExists, type Runtime, type Scope, stretchTimeout, waitFor } from "../../runtime/index.ts";
import type { StormInstallEvent } from "../../software/index.ts";
import { installIfMissing, resolveKafka } from "../../software/index.ts";
import { openZooKeeper, type ZooKeeperClient } from "../../zookeeper/index.ts";
import { serverMark } from "../endpoint.ts";
import { foreignZooKeeperError, servicePortError } from "../errors.ts";
import { getLocalEndpoint, getService, getServiceAddress, type Server, type Service, serverTitles } from "../index.ts";
import { formatZooKeeperConfig } from "../kafka/config.ts";
import { claimKafkaZnodes, removeKafkaZnodes } from "../kafka/znodes.ts";
import { isGreeting, isListening } from "../probe.ts";
import { installMissingServers } from "../programs/missing-servers.ts";
import type { ServerCommand } from "../service-definition.ts";
import { finishStart, isServing, prepareServer, requireServers } from "./drivers.ts";
import { runServer } from "./run-server.ts";

export type ServiceEvent =
  | StormInstallEvent
  | { readonly type: "serviceStarting"; readonly service: Service }
  /** A server of this kind had the port already. The run uses it, and leaves it running. */
  | { readonly type: "serviceFound"; readonly service: Service }
  /** A server exited unexpectedly during the run. */
  | { readonly type: "serviceEnded"; readonly title: string; readonly lastError: string };

export interface ServicesContext {
  readonly runtime: Runtime;
  /** STORM_LAB_HOME, an absolute path. */
  readonly labHome: string;
  readonly onEvent: (event: ServiceEvent) => void;
}

interface ServicesRun extends ServicesContext {
  readonly scope: Scope;
  readonly signal: AbortSignal;
  /** Each server has its folder below this one. */
  readonly folder: string;
}

/** How long a server that has just opened its port may take to respond. */
const foundTimeoutMs = 8000;
const ownZooKeeperGreeting = { request: "srvr", response: new RegExp(`^Zookeeper version: \\S+-${serverMark},`) };
const pollMs = 200;
const zooKeeperTimeoutMs = 5000;

/**
 * Resolves when all services are ready. They stop with `scope`, which the caller must also close after a failure.
 * `signal` aborts only the startup. Throws SL-SERVICE-MISSING, SL-SERVICE-PORT, SL-SERVICE-START, SL-SERVICE-ZOOKEEPER,
 * SL-SERVICE-FOREIGN, SL-APACHE-JAVA, SL-DOWNLOAD and SL-PACKAGE-INSTALL.
 */
export async function startServices(
  context: ServicesContext,
  scope: Scope,
  services: readonly Service[],
  signal: AbortSignal,
): Promise<void> {
  const { runtime, labHome, onEvent } = context;
  const failed = new AbortController();
  const folder = `${labHome}/services/${runtime.processes.pid}`;
  const run = { ...context, scope, folder, signal: AbortSignal.any([signal, failed.signal]) };
  const needed: Service[] = [];
  for (const service of services) {
    if (await isFound(run, service)) onEvent({ type: "serviceFound", service });
    else needed.push(service);
  }
  await installMissingServers(context, needed, signal);
  if (needed.length === 0) return;
  await requireServers(runtime, needed);
  if (needed.includes("kafka")) await installIfMissing(context, resolveKafka(labHome));
  await removeAbandonedFolders(runtime, `${labHome}/services`);
  await runtime.fs.makeDirectory(folder, 0o700);
  scope.defer(() => runtime.fs.remove(folder));
  // Wait for every start to settle, so that none is still running when the caller closes the scope.
  await Promise.all(needed.map((service) => startService(run, service).catch((error: unknown) => failed.abort(error))));
  failed.signal.throwIfAborted();
}

async function startService(run: ServicesRun, service: Service): Promise<void> {
  run.onEvent({ type: "serviceStarting", service });
  if (service === "kafka") await provideZooKeeper(run);
  const { port, configFile } = getService(service);
  const zooKeeper = getServiceAddress("zookeeper");
  const { home } = resolveKafka(run.labHome);
  const command = await prepareServer(run.runtime, service, {
    folder: `${run.folder}/${service}`,
    port,
    isDurable: false,
    home,
    zooKeeper,
    signal: run.signal,
  });
  const files = configFile === undefined ? {} : { [configFile.name]: configFile.format(zooKeeper) };
  await startServer(run, service, command, files);
  await finishStart(run.runtime, service, home);
}

/** Provides a ZooKeeper at port 2181, where old clients look for Kafka. A cluster's ZooKeeper there is shared. */
async function provideZooKeeper(run: ServicesRun): Promise<void> {
  const { runtime, scope } = run;
  if (!(await isFound(run, "zookeeper"))) {
    const command = { program: "storm-lab", args: ["zookeeper"] };
    return startServer(run, "zookeeper", command, { "zoo.cfg": formatZooKeeperConfig() });
  }
  if (!(await isGreeting(runtime, getLocalEndpoint("zookeeper"), ownZooKeeperGreeting)))
    throw foreignZooKeeperError(getServiceAddress("zookeeper"));
  const withClient = async (use: (client: ZooKeeperClient) => Promise<void>) => {
    const connectionTimeoutMs = stretchTimeout(runtime.timers, zooKeeperTimeoutMs);
    await using client = openZooKeeper(runtime, { servers: getServiceAddress("zookeeper"), connectionTimeoutMs });
    await use(client);
  };
  await withClient((client) => claimKafkaZnodes(client, runtime));
  // Tolerate a failure, because the cluster may be down by then. The next broker removes leftover znodes.
  scope.defer(() => withClient(removeKafkaZnodes).catch((error: unknown) => runtime.log.debug(getErrorMessage(error))));
}

/** Writes `files`, which maps names to contents, and starts the server. */
async function startServer(
  { runtime, scope, signal, onEvent, ...run }: ServicesRun,
  server: Server,
  command: ServerCommand,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  const folder = `${run.folder}/${server}`;
  await runtime.fs.makeDirectory(`${folder}/data`);
  for (const [name, text] of Object.entries(files)) await runtime.fs.writeFile(`${folder}/${name}`, Buffer.from(text));
  const onEnd = (lastError: string) => onEvent({ type: "serviceEnded", title: serverTitles[server], lastError });
  await runServer(runtime, scope, { ...command, server, endpoint: getLocalEndpoint(server), folder, signal, onEnd });
}

/** Returns true if the server is already running. Throws SL-SERVICE-PORT if a different program uses its port. */
async function isFound({ runtime, signal }: ServicesRun, server: Server): Promise<boolean> {
  const wait = { what: serverTitles[server], intervalMs: pollMs, timeoutMs: foundTimeoutMs, signal };
  const state = await waitFor(runtime, wait, async () => {
    if (!(await isListening(runtime, getLocalEndpoint(server)))) return "free";
    return (await isServing(runtime, server, getLocalEndpoint(server))) && "serving";
  });
  if (state === undefined) throw servicePortError(serverTitles[server], getServiceAddress(server));
  return state === "serving";
}

/** Removes the folders left by killed runs. Each is named after the pid of its run. */
async function removeAbandonedFolders({ fs, processes }: Runtime, parent: string): Promise<void> {
  for (const pid of (await listFolderIfExists(fs, parent)).map(Number))
    if (pid === processes.pid || (pid > 0 && !processes.isAlive(pid))) await fs.remove(`${parent}/${pid}`);
}
