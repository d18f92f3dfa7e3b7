/**
 * Stops every worker that a node's supervisor has launched, like Storm's `kill_workers`. The supervisor itself should
 * not run.
 */
import { type Runtime, stretchTimeout, waitFor } from "../../runtime/index.ts";
import type { SupervisorSettings } from "./settings.ts";
import { WorkerFiles, type WorkerPid } from "./worker-files.ts";

const pollMs = 20;

/**
 * Sends SIGTERM, then SIGKILL after supervisor.worker.shutdown.sleep.secs. Returns the ports of the workers that were
 * running.
 */
export async function killWorkers(runtime: Runtime, settings: SupervisorSettings): Promise<number[]> {
  const files = new WorkerFiles(runtime, settings.localDir);
  const ended = await Promise.all(
    (await files.list()).map((workerId) => end(runtime, files, workerId, settings.shutdownMs)),
  );
  return ended.filter((port) => port !== null);
}

async function end(runtime: Runtime, files: WorkerFiles, workerId: string, shutdownMs: number): Promise<number | null> {
  const port = await files.readPort(workerId);
  const timeoutMs = stretchTimeout(runtime.timers, shutdownMs);
  let sent: "SIGTERM" | "SIGKILL" | null = null;
  await waitFor(
    runtime,
    { what: `the end of worker ${workerId}`, intervalMs: pollMs, timeoutMs: Infinity },
    async (waitedMs) => {
      const running: WorkerPid[] = await files.listRunning(workerId);
      if (running.length === 0) return true;
      const signal = waitedMs < timeoutMs + (await files.readExtraShutdownMs(workerId)) ? "SIGTERM" : "SIGKILL";
      if (signal !== sent)
        for (const { pid } of running) {
          runtime.processes.signal(pid, signal);
          runtime.processes.signal(pid, "SIGCONT");
        }
      sent = signal;
      return false;
    },
  );
  await files.remove(workerId);
  return sent === null ? null : port;
}
