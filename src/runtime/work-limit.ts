/** A time limit for other processes that tells, by their processor time, why they have not finished. */
import { RunningClock } from "./running-clock.ts";
import type { Runtime, Timer } from "./runtime.ts";

/**
 * `busy`: the processes have had the whole limit as processor time. `idle`: they have used almost none for that long.
 * `starved`: they got too little, or the system does not tell. That says nothing about their code.
 */
export type Overrun = "busy" | "idle" | "starved";

/** Processes that work slowly get this many times the limit on the clock. */
const extensionMax = 5;
/** The timers of a process that waits take less than this share of a core. */
const idleShareMax = 0.005;
const sampleMsMax = 1000;

/**
 * Calls `onOverrun` once, after `limitMs` at the earliest. Time in which this process is paused does not count.
 * Unless `listsAll`, processes that seem idle may wait for others, so they get the time of starved ones.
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
  /** A process that has ended keeps its last value. */
  const cpuMsByPid = new Map<number, number>();
  const sumCpuMs = () => {
    for (const pid of listPids()) {
      const cpuMs = processes.getCpuMs(pid);
      if (cpuMs !== null) cpuMsByPid.set(pid, cpuMs);
    }
    return [...cpuMsByPid.values()].reduce((sum, cpuMs) => sum + cpuMs, 0);
  };
  // Reading may start a program, and most limits are cancelled before their first sample.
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
