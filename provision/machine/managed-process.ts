/**
 * Finds a cluster's processes by their pid files. Each daemon also writes `….pid.identity`, which distinguishes it from
 * a later process with the same pid, so that signals never go to the wrong process.
 */

import { defineError, exitCodes, formatKillCommand, suggest } from "../../src/platform/base/index.ts";
import { dirname } from "../../src/platform/base/paths.ts";
import { type Runtime, readTextIfExists, replaceFile } from "../../src/runtime/index.ts";

export interface ManagedProcess {
  /** An id such as `nimbus1` or `worker node2:6700`. */
  readonly id: string;
  readonly pid: number;
  readonly identity: string;
  readonly pidFile: string;
  /** The folder of one of storm-lab's workers. Other processes have none. */
  readonly workerHome?: string;
}

/** Writes this daemon's pid file. Throws SL-DAEMON-RUNS if the file belongs to a daemon that is still running. */
export async function writePidFile(runtime: Runtime, path: string): Promise<void> {
  const { pid } = runtime.processes;
  const other = await readPidFile(runtime, "other", path);
  if (other !== null && other.pid !== pid) throw daemonRunningError(path, other.pid);
  await runtime.fs.makeDirectory(dirname(path));
  await recordOomCount(runtime, path);
  await recordPid(runtime, path, pid);
}

/** Writes the pid file of any process, in a folder that exists. */
export async function recordPid(runtime: Runtime, path: string, pid: number): Promise<void> {
  const identity = runtime.processes.getIdentity(pid) ?? "ended";
  await replaceFile(runtime.fs, getIdentityFilePath(path), Buffer.from(`${pid} ${identity}\n`));
  await replaceFile(runtime.fs, path, Buffer.from(`${pid}\n`));
}

/** Records how many processes Linux has killed for lack of memory, so that earlier kills are not blamed later. */
async function recordOomCount({ fs }: Runtime, pidFile: string): Promise<void> {
  // Best effort: a daemon must also start where the kernel hides its counters.
  const counters = await readTextIfExists(fs, "/proc/vmstat").catch(() => null);
  const count = /^oom_kill (\d+)$/m.exec(counters ?? "")?.[1];
  if (count !== undefined) await fs.writeFile(getOomCountFilePath(pidFile), Buffer.from(`${count}\n`));
}

const daemonRunningError = defineError({
  code: "SL-DAEMON-RUNS",
  meaning: {
    en: "The daemon's pid file refers to a process that is still running.",
    zh: "守护进程的 pid 文件里记录的进程还在运行。",
  },
  hint: {
    en: "Leave that process running, or stop it first. To run two daemons side by side, give each its own pid file.",
    zh: "无需重复启动；如需重启，请先停止该进程。同时运行的守护进程须使用不同的 pid 文件。",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string, pid: number) => ({
    what: { en: `${path} refers to process ${pid}, which is still running`, zh: `${path} 记录的进程 ${pid} 仍在运行` },
    why: {
      en: "only one instance of a daemon can run per pid file",
      zh: "每个 pid 文件只能对应一个运行中的守护进程",
    },
    hint: suggest(
      { en: "stop it with `{0}`, or use a different --pid-file", zh: "请运行 `{0}` 停止该进程，或改用其他 --pid-file" },
      formatKillCommand(pid),
    ),
  }),
});

/** Removes the pid file on graceful shutdown, unless another process has overwritten it. */
export async function removePidFile(runtime: Runtime, path: string): Promise<void> {
  const own = await readPidFile(runtime, "self", path);
  if (own?.pid === runtime.processes.pid) await removeFiles(runtime, path);
}

/** Returns null if the files are missing or the process has exited, even if its pid has been reused. */
export async function readPidFile(runtime: Runtime, id: string, pidFile: string): Promise<ManagedProcess | null> {
  const text = await readTextIfExists(runtime.fs, getIdentityFilePath(pidFile));
  const [, pidText = "", identity = ""] = /^(\d{1,10}) (\S+)\s*$/.exec(text ?? "") ?? [];
  const pid = Number(pidText);
  if (identity === "" || runtime.processes.getIdentity(pid) !== identity) return null;
  return { id, pid, identity, pidFile };
}

export async function removeFiles(runtime: Runtime, pidFile: string): Promise<void> {
  await runtime.fs.remove(pidFile);
  await runtime.fs.remove(getIdentityFilePath(pidFile));
  await runtime.fs.remove(getOomCountFilePath(pidFile));
}

/** The environment variable that marks a daemon and its descendants. Its value is the path of the daemon's pid file. */
export const pidFileVariable = "STORM_LAB_PID_FILE";

/**
 * Returns the path of an empty file that is created before a daemon is launched, and never removed. A pid file may be
 * missing because its daemon is starting or has exited; this file is missing only if somebody has deleted it.
 */
export function getLaunchFilePath(pidFile: string): string {
  return `${pidFile}.launched`;
}

export function getOomCountFilePath(pidFile: string): string {
  return `${pidFile}.oom`;
}

export function getIdentityFilePath(pidFile: string): string {
  return `${pidFile}.identity`;
}
