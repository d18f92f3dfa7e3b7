/** Starts daemons of storm-lab on this machine. */

import { dirname } from "../../src/platform/base/paths.ts";
import { type Child, type NetError, type Runtime, tryListen, waitFor } from "../../src/runtime/index.ts";
import { type ManagedProcess, readPidFile } from "./managed-process.ts";

export interface DaemonStart {
  readonly id: string;
  readonly role: string;
  /** The arguments of storm-lab. */
  readonly args: readonly string[];
  readonly folder: string;
  /** The file for everything that it prints. */
  readonly outputFile: string;
  readonly pidFile: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** A daemon that this process has started, and whose end it notices at once. */
export interface LaunchedDaemon extends ManagedProcess {
  readonly outputFile: string;
  readonly child: Child;
}

/**
 * Resolves when the daemon has written its pid file, or has ended; before that, other commands cannot see it.
 * The daemon writes the file itself, so it is known even if this process dies.
 * `detached`: it goes on when this process ends.
 */
export async function launchDaemon(
  runtime: Runtime,
  { id, role, args, folder, outputFile, pidFile, env = {} }: DaemonStart,
  detached = true,
): Promise<LaunchedDaemon> {
  await runtime.fs.makeDirectory(dirname(outputFile));
  const child = await runtime.processes.spawn({
    program: "storm-lab",
    args: [...args, "--pid-file", pidFile],
    cwd: folder,
    // People read its log, whatever format the user wants of commands.
    env: { ...env, STORM_LAB_OUTPUT: "text" },
    detached,
    heap: role === "drpc" ? "normal" : "small",
    output: { stdout: outputFile, stderr: outputFile },
  });
  const identity = runtime.processes.getIdentity(child.pid) ?? "ended";
  let ended = false;
  void child.exited.then(() => (ended = true));
  const wait = { what: `the pid file of ${id}`, intervalMs: pidFilePollMs, timeoutMs: pidFileWaitMs };
  await waitFor(runtime, wait, async () => ended || (await readPidFile(runtime, id, pidFile))?.pid === child.pid);
  return { id, pid: child.pid, identity, pidFile, outputFile, child };
}

const pidFilePollMs = 10;
/**
 * A daemon may be frozen before it writes the file. Then the caller goes on, and finds that the daemon does not serve.
 */
const pidFileWaitMs = 60_000;

/** Returns why nobody can listen there now. Null means that the port is free. */
export async function probePort(runtime: Runtime, host: string, port: number): Promise<NetError | null> {
  try {
    await tryListen(runtime, { host, port });
    return null;
  } catch (error) {
    return error as NetError;
  }
}
