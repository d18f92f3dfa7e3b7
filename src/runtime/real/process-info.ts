/** Reads information about a process, using the implementation for the current platform. */
import { bsdProcessInfo } from "./bsd-process-info.ts";
import { linuxProcessInfo } from "./linux-process-info.ts";
import { platform } from "./platform.ts";
import type { ProcessInfo } from "./process-info-reader.ts";
import { isSuspended, readProcess } from "./windows/kernel.ts";

const windowsProcessInfo: ProcessInfo = {
  getIdentity: (pid) => readProcess(pid)?.createdAt.toString() ?? null,
  getStartMs: (pid) => {
    const createdAt = readProcess(pid)?.createdAt;
    return createdAt === undefined ? null : Number(createdAt / 10_000n) + Date.UTC(1601, 0);
  },
  getCpuMs: (pid) => readProcess(pid)?.cpuMs ?? null,
  getResidentBytes: (pid) => readProcess(pid)?.residentBytes ?? null,
  isPaused: isSuspended,
};

const source = chooseSource();

function chooseSource() {
  if (platform === "linux") return linuxProcessInfo;
  return platform === "win32" ? windowsProcessInfo : bsdProcessInfo;
}
const isPid = (pid: number) => Number.isInteger(pid) && pid > 0;

export const processInfo: ProcessInfo = {
  getIdentity: (pid) => (isPid(pid) ? source.getIdentity(pid) : null),
  getStartMs: (pid) => (isPid(pid) ? source.getStartMs(pid) : null),
  getCpuMs: (pid) => (isPid(pid) ? source.getCpuMs(pid) : null),
  getResidentBytes: (pid) => (isPid(pid) ? source.getResidentBytes(pid) : null),
  isPaused: (pid) => isPid(pid) && source.isPaused(pid),
};
