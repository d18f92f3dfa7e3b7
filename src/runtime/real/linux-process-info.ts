/** Reads process information on Linux. Source: proc(5), `/proc/pid/stat` and `/proc/pid/status`. */
import { readFileSync } from "node:fs";
import { uptime } from "node:os";
import { FsError } from "../runtime.ts";
import { toShortageError } from "../shortage.ts";
import type { ProcessInfo } from "./process-info-reader.ts";
import { reportShortage } from "./shortages.ts";

export const linuxProcessInfo: ProcessInfo = {
  getIdentity: readIdentity,
  getStartMs: readStartMs,
  getCpuMs: readCpuMs,
  getResidentBytes: readResidentBytes,
  isPaused: (pid) => readStatFields(pid)?.[0] === "T",
};

let boot: string | undefined;

/** Identifies a process by the boot id and its start time (field 22), which stay unique when a pid is reused. */
function readIdentity(pid: number): string | null {
  const startTicks = readStatFields(pid)?.[22 - firstField];
  if (startTicks === undefined) return null;
  boot ??= readFileSync("/proc/sys/kernel/random/boot_id", "latin1").trim();
  return `${boot}:${startTicks}`;
}

/** Field 22 counts clock ticks since the system booted. */
function readStartMs(pid: number): number | null {
  const startTicks = readStatFields(pid)?.[22 - firstField];
  return startTicks === undefined ? null : Date.now() - uptime() * 1000 + Number(startTicks) * msPerTick;
}

/** Fields 14 and 15 are the process's user and kernel time in clock ticks. */
function readCpuMs(pid: number): number | null {
  const fields = readStatFields(pid);
  if (fields === null) return null;
  const ticks = Number(fields[14 - firstField]) + Number(fields[15 - firstField]);
  return Number.isNaN(ticks) ? null : ticks * msPerTick;
}

/** Reads the line `VmRSS: 1234 kB`; a process that has ended has none. */
function readResidentBytes(pid: number): number | null {
  const found = /^VmRSS:\s+(\d+) kB$/m.exec(readProcFile(pid, "status") ?? "");
  return found === null ? null : Number(found[1]) * 1024;
}

const firstField = 3;
/** USER_HZ is 100 on every platform that Node runs on. */
const msPerTick = 10;

/**
 * Returns the fields from the third (the state) onwards, or null if the process is not running. The second field is the
 * name in parentheses, which may itself contain spaces and parentheses.
 */
function readStatFields(pid: number): string[] | null {
  const stat = readProcFile(pid, "stat");
  if (stat === null) return null;
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  // A zombie has exited, and is only waiting to be reaped.
  return fields[0] === "Z" || fields[0] === "X" ? null : fields;
}

/**
 * Returns null if the process does not exist. Throws `FsError` when out of file descriptors, so that a running process
 * is not mistaken for dead.
 */
function readProcFile(pid: number, file: "stat" | "status"): string | null {
  const path = `/proc/${pid}/${file}`;
  try {
    return readFileSync(path, "latin1");
  } catch (thrown) {
    const { code = "EIO", message } = thrown as NodeJS.ErrnoException;
    const error = reportShortage(new FsError(code, path, message));
    if (toShortageError(error) !== null) throw error;
    return null;
  }
}
