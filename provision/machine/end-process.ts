/** Stops a local daemon or worker. */
import { type Runtime, readTextIfExists, stretchTimeout, waitFor } from "../../src/runtime/index.ts";
import { readSavingMs } from "../../src/storm/cluster-state/index.ts";
import { getIdentityFilePath, type ManagedProcess, removeFiles } from "./managed-process.ts";

/** A daemon closes its files and connections within a second; on a busy machine it may take longer. */
const stopTimeoutMs = 10_000;
const stopPollMs = 20;

/**
 * Sends SIGTERM, then SIGKILL after 10 s, not counting time that a worker spends saving results. Resolves when the
 * process has exited and its pid file is removed.
 */
export async function endProcess(runtime: Runtime, target: ManagedProcess): Promise<void> {
  const { processes, timers } = runtime;
  const hasEnded = () => processes.getIdentity(target.pid) !== target.identity;
  const isLate = async (waitedMs: number) => {
    const lateMs = waitedMs - stretchTimeout(timers, stopTimeoutMs);
    return (
      lateMs >= 0 && (target.workerHome === undefined || lateMs >= (await readSavingMs(runtime, target.workerHome)))
    );
  };
  const wait = { what: `the end of process ${target.pid}`, intervalMs: stopPollMs, timeoutMs: Infinity };
  for (const signal of ["SIGTERM", "SIGKILL"] as const) {
    if (hasEnded()) break;
    processes.signal(target.pid, signal);
    // A stopped process gets SIGTERM only after it continues.
    processes.signal(target.pid, "SIGCONT");
    await waitFor(runtime, wait, (waitedMs) => hasEnded() || (signal === "SIGTERM" && isLate(waitedMs)));
  }
  // A restarted daemon may have written its own id meanwhile.
  const text = (await readTextIfExists(runtime.fs, getIdentityFilePath(target.pidFile))) ?? "";
  if (text.startsWith(`${target.pid} `)) await removeFiles(runtime, target.pidFile);
  else if (text === "") await runtime.fs.remove(target.pidFile);
}
