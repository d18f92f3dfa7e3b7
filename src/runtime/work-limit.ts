/** A time limit for other processes, which uses their CPU time to diagnose why they did not finish. */
import { RunningClock } from "./running-clock.ts";
import type { Runtime, Timer } from "./runtime.ts";

/**
 * `busy`: the processes used the whole limit as CPU time. `idle`: they used almost none. `starved`: they got too little
 * CPU time, or it cannot be measured, so the overrun is inconclusive.
 */
export type Overrun = "busy" | "idle" | "starved";

/** The maximum factor by which the wall-clock limit is extended for processes that get little CPU time. */
const extensionMax = 5;
/** A process that uses less than this fraction of a core counts as idle. */
const idleShareMax = 0.005;
const sampleMsMax = 1000;

/**
 * Calls `onOverrun` once, after `limitMs` at the earliest. Time in which this process is paused does not count. If
 * `listsAll` is false, idle processes get the extended limit too, because they may be waiting for processes that are
 * not measured.
 */
export function startWorkLimit(
  { clock, timers, processes }: Pick<Runtime, "clock" | "timers" | "processes">,
  limitMs: number,
  listPids: () => readonly number[],
  onOverrun: (overrun: Overrun) => void,
  listsAll = true,
): Timer {
  const sampleMs = Math.min(sampleMsMax, limitMs);
  const running = new RunningClock(clock, sampleMs);
  const startMs = running.monotonicMs();
  /** The CPU time of each process. A process that has exited keeps its last value. */
  const cpuMsByPid = new Map<number, number>();
  const sumCpuMs = () => {
    for (const pid of listPids()) {
      const cpuMs = processes.getCpuMs(pid);
      if (cpuMs !== null) cpuMsByPid.set(pid, cpuMs);
    }
    return [...cpuMsByPid.values()].reduce((sum, cpuMs) => sum + cpuMs, 0);
  };
  // Read lazily, because reading CPU time may spawn a program, and most limits are cancelled before the first sample.
  let startCpuMs: number | undefined;
  let active = { atMs: 0, cpuMs: 0 };
  const findOverrun = (): Overrun | null => {
    const atMs = running.monotonicMs() - startMs;
    const totalMs = sumCpuMs();
    startCpuMs ??= totalMs;
    const cpuMs = totalMs - startCpuMs;
    const isUnknown = atMs < 2 * sampleMs || cpuMsByPid.size === 0 || listPids().some((pid) => processes.isPaused(pid));
    if (isUnknown || cpuMs - active.cpuMs > idleShareMax * limitMs) active = { atMs, cpuMs };
    if (atMs >= limitMs && cpuMs >= limitMs) return "busy";
    if (listsAll && atMs - active.atMs >= limitMs) return "idle";
    return atMs >= extensionMax * limitMs ? "starved" : null;
  };
  const timer = timers.every(sampleMs, () => {
    const overrun = findOverrun();
    if (overrun === null) return;
    timer.cancel();
    onOverrun(overrun);
  });
  return timer;
}
