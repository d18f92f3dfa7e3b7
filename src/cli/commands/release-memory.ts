/**
 * Returns unused memory to the system. V8 keeps the memory of a process's busiest time until memory gets short.
 * On a classroom's machine daemons and workers wait most of the time, so one that has become idle gives it back.
 */
import type { Runtime, Timer } from "../../runtime/index.ts";

const pollIntervalMs = 10_000;
/**
 * The maximum share of a core for an idle process. Giving memory back stops it for a tenth of a second,
 * which only an idle one can afford.
 */
const restShareMax = 0.05;
/** The minimum growth since the last time. Less is not worth the work. */
const growthBytesMin = 8 * 1024 * 1024;

/**
 * `releaseMemory` makes V8 release what it does not need. `atOnce`: it is also called now, for what loading has left.
 */
export function releaseMemoryWhenIdle({ processes, timers }: Runtime, releaseMemory: () => void, atOnce = true): Timer {
  const { pid } = processes;
  const getResidentBytes = () => processes.getResidentBytes(pid) ?? 0;
  if (atOnce) releaseMemory();
  let kept = atOnce ? getResidentBytes() : 0;
  let cpuMs = processes.getCpuMs(pid);
  return timers.every(pollIntervalMs, () => {
    const before = cpuMs;
    cpuMs = processes.getCpuMs(pid);
    if (before === null || cpuMs === null || cpuMs - before > restShareMax * pollIntervalMs) return;
    if (getResidentBytes() < kept + growthBytesMin) return;
    releaseMemory();
    kept = getResidentBytes();
  });
}
