/** Creates, starts, watches and stops a ZooKeeper ensemble on this machine, outside of any cluster. */
import { pause, type Runtime, stretchTimeout, waitFor } from "../../src/runtime/index.ts";
import { askServerMode } from "../../src/zookeeper/index.ts";
import { noEnsembleError, noQuorumError, requireSame, startFailed } from "./errors.ts";
import { writeEnsemble } from "./files.ts";
import type { EnsembleLayout, EnsembleServer } from "./layout.ts";
import {
  fetchServerStatus,
  findRunningPid,
  readEnsemble,
  requireFreePorts,
  type ServerStatus,
  startEnsembleServer,
  stopEnsembleServer,
} from "./servers.ts";

const quorumTimeoutMs = 60_000;
const quorumPollMs = 100;
/** How often the servers' roles are read in the foreground. */
const frontPollMs = 500;

export interface EnsembleOptions {
  /** The command that starts storm-lab, for the scripts. */
  readonly program: readonly string[];
  /** True means that the servers outlive this process, and the function returns once they serve. */
  readonly background: boolean;
  /** In the foreground, aborting stops the servers that this call started. */
  readonly signal: AbortSignal;
  /** Called when the files have been written. `created` is false if they existed before. */
  readonly onFiles: (created: boolean) => void;
  /** Called when the servers serve. */
  readonly onReady: (layout: EnsembleLayout, servers: readonly ServerStatus[]) => void;
  /** Called in the foreground, for each server whose role has changed. */
  readonly onRoleChange: (server: ServerStatus) => void;
}

/**
 * Writes the files if they do not exist, and starts the servers that do not run. On failure, it stops the servers that
 * it started. Throws SL-ZK-ENSEMBLE-EXISTS, SL-ZK-ENSEMBLE-START and SL-ZK-ENSEMBLE-QUORUM.
 */
export async function launchEnsemble(
  runtime: Runtime,
  expected: EnsembleLayout,
  options: EnsembleOptions,
): Promise<void> {
  const found = await readEnsemble(runtime, expected.dir);
  if (found !== null) requireSame(found, expected);
  const layout = found ?? expected;
  const idle = await listStoppedServers(runtime, layout.servers);
  await requireFreePorts(runtime, idle);
  if (found === null) await writeEnsemble(runtime, layout, options.program);
  options.onFiles(found === null);
  try {
    for (const server of idle) await startEnsembleServer(runtime, server, options.background);
    await awaitQuorum(runtime, layout, layout.servers, options.signal);
    const states = await fetchEnsembleStatus(runtime, layout);
    options.onReady(layout, states);
    if (!options.background) await watchRoles(runtime, layout, idle, states, options);
  } catch (error) {
    for (const server of idle) await stopEnsembleServer(runtime, server);
    throw error;
  }
}

/** An existing ensemble, and the servers selected for an operation. */
export interface ServerSelection {
  readonly layout: EnsembleLayout;
  readonly servers: readonly EnsembleServer[];
}

/** Selects server `id`, or all servers, of the ensemble at the absolute path `dir`. Throws SL-ZK-ENSEMBLE-NONE. */
export async function selectServers(runtime: Runtime, dir: string, id?: number): Promise<ServerSelection> {
  const layout = await readEnsemble(runtime, dir);
  if (layout === null) throw noEnsembleError(dir);
  const servers = layout.servers.filter((server) => id === undefined || server.id === id);
  if (servers.length === 0) throw noEnsembleError(dir, id);
  return { layout, servers };
}

/** Starts the servers in the background, unless they run. Throws SL-ZK-ENSEMBLE-START and SL-ZK-ENSEMBLE-QUORUM. */
export async function startServers(
  runtime: Runtime,
  { layout, servers }: ServerSelection,
  signal: AbortSignal,
): Promise<void> {
  const idle = await listStoppedServers(runtime, servers);
  await requireFreePorts(runtime, idle);
  for (const server of idle) await startEnsembleServer(runtime, server, true);
  await awaitQuorum(runtime, layout, servers, signal);
}

/** Stops the servers at the same time. */
export async function stopServers(
  runtime: Runtime,
  { servers }: ServerSelection,
  onStopped: (id: number, wasRunning: boolean) => void,
): Promise<void> {
  await Promise.all(servers.map(async (server) => onStopped(server.id, await stopEnsembleServer(runtime, server))));
}

/** Returns the role of each server, in the order of their ids. */
export function fetchEnsembleStatus(runtime: Runtime, { servers }: EnsembleLayout): Promise<ServerStatus[]> {
  return Promise.all(servers.map((server) => fetchServerStatus(runtime, server)));
}

/** Resolves when the ensemble has a quorum, and each of `servers` has either joined it or is still starting. */
async function awaitQuorum(
  runtime: Runtime,
  layout: EnsembleLayout,
  servers: readonly EnsembleServer[],
  signal: AbortSignal,
): Promise<void> {
  const wait = { what: "a quorum", intervalMs: quorumPollMs, timeoutMs: quorumTimeoutMs, signal };
  let states: readonly ServerStatus[] = [];
  const isSettled = await waitFor(runtime, wait, async () => {
    states = await fetchEnsembleStatus(runtime, layout);
    const ended = servers.find((server) => states.some(({ id, role }) => role === "stopped" && server.id === id));
    if (ended !== undefined) throw await startFailed(runtime, ended);
    const running = states.filter(({ role }) => role !== "stopped").length;
    const serving = states.filter(({ role }) => role !== "stopped" && role !== "looking");
    const leads = serving.some(({ role }) => role === "leader" || role === "standalone");
    if (leads && serving.length === running) return true;
    // Less than a majority runs, so the servers can only respond. The user must start the others.
    if (running > layout.servers.length / 2) return false;
    const modes = await Promise.all(
      servers.map(({ host, clientPort: port }) => askServerMode(runtime, { host, port })),
    );
    return !modes.includes(null);
  });
  if (!isSettled && !signal.aborted) throw noQuorumError(states, stretchTimeout(runtime.timers, quorumTimeoutMs));
}

/** Reports every change of a role until the signal aborts, or until the last server has exited. */
async function watchRoles(
  runtime: Runtime,
  layout: EnsembleLayout,
  started: readonly EnsembleServer[],
  initial: readonly ServerStatus[],
  { signal, onRoleChange }: EnsembleOptions,
): Promise<void> {
  let before = initial;
  while (!signal.aborted) {
    await pause(runtime.timers, frontPollMs, signal);
    const now = await fetchEnsembleStatus(runtime, layout);
    for (const [index, server] of now.entries()) if (server.role !== before[index]?.role) onRoleChange(server);
    before = now;
    if (now.every(({ role }) => role === "stopped")) return;
  }
  await Promise.all(started.map((server) => stopEnsembleServer(runtime, server)));
}

async function listStoppedServers(runtime: Runtime, servers: readonly EnsembleServer[]): Promise<EnsembleServer[]> {
  const pids = await Promise.all(servers.map((server) => findRunningPid(runtime, server)));
  return servers.filter((_, index) => pids[index] === null);
}
