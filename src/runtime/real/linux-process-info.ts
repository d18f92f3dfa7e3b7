/** Reads what Linux tells about a process. Source: proc(5), `/proc/pid/stat` and `/proc/pid/status`. */
import { readFileSync } from "node:fs";
import { FsError } from "../runtime.ts";
import { toShortageError } from "../shortage.ts";
import type { ProcessInfo } from "./process-info.ts";
import { reportShortage } from "./shortages.ts";

export const linuxProcessInfo: ProcessInfo = {
  getIdentity: readIdentity,
  getCpuMs: readCpuMs,
  getResidentBytes: readResidentBytes,
  isPaused: (pid) => readStatFields(pid)?.[0] === "T",
};

let boot: string | undefined;

/**
 * Field 22 is the start time in clock ticks since boot.
 * The system reuses ids, but not an id together with the boot and that time.
 */
function readIdentity(pid: number): string | null {
  const startTicks = readStatFields(pid)?.[22 - firstField];
  if (startTicks === undefined) return null;
  boot ??= readFileSync("/proc/sys/kernel/random/boot_id", "latin1").trim();
  return `${boot}:${startTicks}`;
}

/** Fields 14 and 15 are the clock ticks that it took in user and in kernel mode. */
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
 * Returns the fields from the third, the state, on.
 * The second is the name in brackets, which may itself hold spaces and brackets. Null: the process does not run.
 */
function readStatFields(pid: number): string[] | null {
  const stat = readProcFile(pid, "stat");
  if (stat === null) return null;
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  // A zombie has ended; its parent has not asked for its exit code yet.
  return fields[0] === "Z" || fields[0] === "X" ? null : fields;
}

/**
 * Null when there is no such process. Throws `FsError` when this process can open no more files:
 * the other one may still run.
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
