/** Stops a local daemon or worker. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import { type Runtime, readTextIfExists, type Signal, stretchTimeout, waitFor } from "../../src/runtime/index.ts";
import { readSavingMs } from "../../src/storm/cluster-state/index.ts";
import { getIdentityFilePath, type ManagedProcess, removeFiles } from "./managed-process.ts";

/** A daemon closes its files and connections within a second; on a busy machine it may take longer. */
const stopTimeoutMs = 10_000;
const stopPollMs = 20;

/**
 * Sends SIGTERM, then SIGKILL after 10 s, not counting time that a worker spends saving results. Resolves when the
 * process has exited and its pid file is removed. Rejects with SL-PROCESS-SIGNAL.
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
  if (!hasEnded()) {
    processes.signal(target.pid, "SIGTERM");
    // A stopped process gets SIGTERM only after it continues.
    processes.signal(target.pid, "SIGCONT");
    await waitFor(runtime, wait, (waitedMs) => hasEnded() || isLate(waitedMs));
  }
  if (!hasEnded()) await signalProcess(runtime, target, "SIGKILL");
  // A restarted daemon may have written its own id meanwhile.
  const text = (await readTextIfExists(runtime.fs, getIdentityFilePath(target.pidFile))) ?? "";
  if (text.startsWith(`${target.pid} `)) await removeFiles(runtime, target.pidFile);
  else if (text === "") await runtime.fs.remove(target.pidFile);
}

/**
 * Sends a signal. For SIGKILL, SIGSTOP and SIGCONT, resolves only when the process has exited, paused or resumed.
 * Rejects with SL-PROCESS-SIGNAL.
 */
export async function signalProcess(runtime: Runtime, target: ManagedProcess, signal: Signal): Promise<void> {
  const { processes } = runtime;
  processes.signal(target.pid, signal);
  if (signal === "SIGTERM" || signal === "SIGINT") return;
  const hasEffect = () =>
    processes.getIdentity(target.pid) !== target.identity ||
    (signal !== "SIGKILL" && processes.isPaused(target.pid) === (signal === "SIGSTOP"));
  const wait = { what: `the effect of ${signal}`, intervalMs: stopPollMs, timeoutMs: stopTimeoutMs };
  if ((await waitFor(runtime, wait, hasEffect)) === undefined) throw signalIgnoredError(target, signal);
}

export const signalIgnoredError = defineError({
  code: "SL-PROCESS-SIGNAL",
  meaning: {
    en: "A process could not be stopped, paused or resumed.",
    zh: "无法停止、暂停或恢复某个进程。",
  },
  hint: {
    en: "If another user started the process, run the command as that user. Otherwise, restart the machine.",
    zh: "如果进程由其他用户启动，请以该用户的身份运行命令；否则请重启进程所在的机器。",
  },
  exitCode: exitCodes.partlyDone,
  describe: ({ id, pid }: ManagedProcess, signal: Signal) => ({
    what: {
      en: `${signal} had no effect on ${id} (process ${pid})`,
      zh: `${signal} 对 ${id}（进程 ${pid}）未生效`,
    },
    why: {
      en: "the cause is unknown; this can happen if the process belongs to another user or is blocked in the kernel",
      zh: "原因不明；进程属于别的用户或阻塞在内核里时，都可能出现这种情况",
    },
  }),
});
