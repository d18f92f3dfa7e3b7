/**
 * Runs scripts that check whether a node is healthy. A script reports a fault by an exit code other than 0,
 * by a line that begins with ERROR, or by not ending in time. Source: Storm's HealthChecker, 2.8.
 */
import { listFolderIfExists, type Runtime, Scope, toShortageError } from "../../runtime/index.ts";

export interface HealthCheckOptions {
  /** storm.health.check.dir; the folder may be missing. */
  readonly directory: string;
  /** How long each script may run. */
  readonly timeoutMs: number;
  /** Kills the scripts. */
  readonly signal?: AbortSignal;
}

export interface HealthFault {
  readonly script: string;
  readonly why: string;
}

/**
 * Runs every file of the folder. An empty list means a healthy node.
 * Rejects when the scripts cannot be found or started now.
 */
export async function checkHealth(runtime: Runtime, options: HealthCheckOptions): Promise<HealthFault[]> {
  const names = await listFolderIfExists(runtime.fs, options.directory);
  const faults = await Promise.all(names.map((name) => runScript(runtime, `${options.directory}/${name}`, options)));
  return faults.filter((fault) => fault !== null);
}

async function runScript(runtime: Runtime, script: string, options: HealthCheckOptions): Promise<HealthFault | null> {
  if ((await runtime.fs.stat(script))?.kind !== "file") return null;
  let why: string | null = null;
  const { timeoutMs } = options;
  await using scope = new Scope(runtime, options.signal);
  try {
    const child = await runtime.processes.spawn({ program: script, args: [], output: "pipe" });
    scope.defer(() => child.signal("SIGKILL"));
    child.onOutput((_stream, line) => {
      if (line.startsWith("ERROR")) why ??= line;
    });
    scope.after(timeoutMs, () => {
      why ??= `it timed out after ${timeoutMs / 1000} s`;
      child.signal("SIGKILL");
    });
    const { code, signal } = await child.exited;
    if (code !== 0) why ??= `it exited with ${signal ?? `code ${code}`}`;
  } catch (error) {
    // A resource shortage that prevents starting a script does not mean that the node is unhealthy.
    if (toShortageError(error) !== null) throw error;
    why = `it could not be started: ${error instanceof Error ? error.message : String(error)}`;
  }
  return why === null ? null : { script, why };
}
