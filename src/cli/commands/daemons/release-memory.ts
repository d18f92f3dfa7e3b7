/**
 * Returns unused memory to the system when a daemon or worker becomes idle, which is most of the time in a classroom.
 * V8 would otherwise keep its peak allocation until memory runs low.
 */
import type { Runtime, Timer } from "../../../runtime/index.ts";

const pollIntervalMs = 10_000;
/** The maximum CPU share of an idle process. Releasing memory pauses the process for about 100 ms. */
const restShareMax = 0.05;
/** The minimum memory growth since the last release that justifies another release. */
const growthBytesMin = 8 * 1024 * 1024;

/** Calls `releaseMemory` whenever the process is idle. `atOnce` also calls it now, to free startup garbage. */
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
