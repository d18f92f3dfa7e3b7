/** Checks on a machine that its daemons are still running, and that they are the processes that hold their ports. */
import { type Runtime, systemFeatures } from "../../src/runtime/index.ts";
import type { Daemon } from "../cluster/layout.ts";
import type { LaunchedDaemon, LaunchRecord } from "../machine/launch-daemon.ts";
import { readPidFile } from "../machine/managed-process.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { daemonExitedError, requireFreePorts } from "./start-errors.ts";

export interface WatchedDaemon {
  readonly daemon: Daemon;
  /** The process to expect, so that a restart by keep-running.sh cannot hide an exit. Default: that of the pid file. */
  readonly process?: LaunchRecord | LaunchedDaemon | undefined;
  /** True for a daemon that has just been started, until it listens on its port. */
  readonly isStarting: boolean;
}

/** Services and their proxies are checked by a request for their own data. */
const listeningRoles: ReadonlySet<string> = new Set(["zookeeper", "nimbus", "supervisor", "drpc", "ui"]);
const connectTimeoutMs = 2000;

/**
 * Checks the daemons once, and returns the input for the next check. `isUndone` means that the caller rolls back after
 * an error. Rejects with SL-DAEMON-ENDED and SL-PORT-BUSY.
 */
export function checkDaemons(
  context: ProvisionContext,
  watched: readonly WatchedDaemon[],
  isUndone: boolean,
): Promise<WatchedDaemon[]> {
  const { runtime } = context;
  const check = async ({ daemon, isStarting, process: expected }: WatchedDaemon): Promise<WatchedDaemon> => {
    const isWaiting = isStarting && !(await ownsPort(context, daemon));
    const known = expected ?? (await readPidFile(runtime, daemon.id, daemon.pidFile));
    if (known === null || runtime.processes.getIdentity(known.pid) !== known.identity)
      throw await daemonExitedError(runtime, { ...daemon, ...known }, isUndone);
    return { daemon, process: known, isStarting: isWaiting };
  };
  return Promise.all(watched.map(check));
}

/** Returns false until somebody listens on the daemon's main port. Throws SL-PORT-BUSY if that is another process. */
async function ownsPort(context: ProvisionContext, daemon: Daemon): Promise<boolean> {
  const { id, role, pidFile, folder, ports } = daemon;
  const [main] = ports;
  if (main === undefined || !listeningRoles.has(role)) return true;
  if (!(await acceptsConnections(context.runtime, main))) return false;
  // On Windows, Apache's daemon is a child of the process that the pid file names.
  const holder = systemFeatures.hasProcessTree ? await context.portHolder(main.host, main.port) : null;
  const own = await readPidFile(context.runtime, id, pidFile);
  // `java` may be a script that runs the JVM as its child.
  if (holder !== null && own !== null && holder.pid !== own.pid && !holder.command.includes(`${folder}/`))
    await requireFreePorts(context, [{ ...daemon, ports: [main] }], new Map());
  return true;
}

export async function acceptsConnections(
  { net }: Runtime,
  { host, port }: { readonly host: string; readonly port: number },
): Promise<boolean> {
  const socket = await net.connect({ host, port, timeoutMs: connectTimeoutMs }).catch(() => null);
  socket?.handle({ data: () => {}, close: () => {} });
  socket?.destroy();
  return socket !== null;
}
