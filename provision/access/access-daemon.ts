/** Starts a node's access daemon, and keeps it running. See docs/design/security.md. */
import { resolve } from "../../src/platform/base/paths.ts";
import { createLinuxAccounts, type Listener, type Runtime, serveAccess } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getKeepRunningPath } from "../machine/keep-script.ts";
import { readPidFile } from "../machine/managed-process.ts";

/** For `describeNode`, see `serveAccess`. Rejects if the port is taken. */
export async function openAccessPort(
  runtime: Runtime,
  configFile: string,
  describeNode: (args: readonly string[]) => Promise<string>,
): Promise<Listener> {
  const config = JSON.parse(Buffer.from(await runtime.fs.readFile(configFile)).toString());
  const listener = await serveAccess(runtime, createLinuxAccounts(), config, describeNode);
  runtime.log.info(`The access daemon is listening on port ${listener.port}`);
  return listener;
}

/**
 * Leaves a shell that restarts the daemon as soon as this process exits, unless a command has stopped it. Most hosts
 * have no service that would, and the other hosts refuse this one meanwhile. `configFile` is in `nodeN/conf`.
 */
export async function restartAfterExit({ processes }: Runtime, configFile: string): Promise<void> {
  const args = ["-c", 'read -r _; exec "$0" access', getKeepRunningPath(resolve(configFile, "../../.."))];
  await processes.spawn({ program: "/bin/sh", args, detached: true, awaitsInput: true });
}

/** Resumes the daemon if someone has paused all of the host's processes. `resume` knows only those that `ps` lists. */
export async function resumeAccessDaemon(runtime: Runtime, { accessDaemons = [] }: ClusterLayout): Promise<void> {
  for (const { id, pidFile } of accessDaemons) {
    // Best effort: the request reports a folder that cannot be read.
    const running = await readPidFile(runtime, id, pidFile).catch(() => null);
    if (running !== null && runtime.processes.isPaused(running.pid)) runtime.processes.signal(running.pid, "SIGCONT");
  }
}
