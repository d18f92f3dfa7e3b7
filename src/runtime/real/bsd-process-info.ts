/** Reads process information with `ps` on systems without /proc. Source: ps(1) of macOS. */
import { spawnSync } from "node:child_process";
import type { ProcessInfo } from "./process-info-reader.ts";

export interface PsRow {
  /** The start time with dashes for its spaces, such as `Sun-Dec-27-04:24:17-2026`. */
  readonly identity: string;
  readonly cpuMs: number;
  readonly residentBytes: number;
  readonly isPaused: boolean;
}

export const bsdProcessInfo: ProcessInfo = {
  getIdentity: (pid) => readRow(pid)?.identity ?? null,
  getStartMs: (pid) => Date.parse(`${readRow(pid)?.identity.replaceAll("-", " ")} UTC`) || null,
  getCpuMs: (pid) => readRow(pid)?.cpuMs ?? null,
  getResidentBytes: (pid) => readRow(pid)?.residentBytes ?? null,
  isPaused: (pid) => readRow(pid)?.isPaused ?? false,
};

/**
 * Runs `ps` with a fixed locale and time zone, so that start times, which identify processes, match across terminals.
 */
export function runPs(args: readonly string[]): string {
  const env = { PATH: "/bin:/usr/bin", LC_ALL: "C", TZ: "UTC" };
  const { stdout, error } = spawnSync("ps", args, { encoding: "utf8", env, maxBuffer: outputBytesMax });
  // Throw, because a failure to run `ps` does not mean that the process has exited.
  if (error !== undefined) throw error;
  return stdout;
}

const outputBytesMax = 64 * 1024 * 1024;

function readRow(pid: number): PsRow | null {
  return parsePsRow(runPs(["-o", "stat=", "-o", "time=", "-o", "rss=", "-o", "lstart=", "-p", String(pid)]));
}

/**
 * macOS writes the processor time as `MINUTES:SS.cc`, and Linux as `[DAYS-]HH:MM:SS`.
 * Returns null if the process has ended.
 */
export function parsePsRow(text: string): PsRow | null {
  const [state = "", time = "", kilobytes, ...started] = text.trim().split(/\s+/);
  if (started.length === 0 || state.startsWith("Z")) return null;
  const [secs = 0, minutes = 0, hours = 0, days = 0] = time.split(/[-:]/).map(Number).reverse();
  return {
    identity: started.join("-"),
    cpuMs: Math.round((secs + 60 * (minutes + 60 * (hours + 24 * days))) * 1000),
    residentBytes: Number(kilobytes) * 1024,
    isPaused: state.startsWith("T"),
  };
}
