/**
 * Runs jobs side by side: one for each core, and further ones while the cores have nothing to do. So tests that wait for a cluster run
 * beside tests that compute.
 */
import { availableParallelism, cpus, loadavg } from "node:os";
import { setTimeout as pause } from "node:timers/promises";

/** How often the cores are looked at, and so how often a further job may start. */
const lookMs = 500;
/** A further job needs this much of one core to be free. */
const freeCoresMin = 0.5;
/** Even jobs that only wait take memory. */
const jobsPerCoreMax = 4;
/** Above this load of the last minute, free cores mean only a short pause. Then one further job may run, but no more. */
const loadPerCoreMax = 3;

/** `isHeavy`: the job may need all cores at any moment, however long it has waited. No further job runs beside it. */
export async function runInParallel<T>(
  jobs: readonly T[],
  run: (job: T) => Promise<void>,
  isHeavy: (job: T) => boolean = () => false,
): Promise<void> {
  const cores = availableParallelism();
  const waiting = [...jobs];
  const running = new Map<Promise<void>, T>();
  const free = createFreeCoreMeter();
  while (waiting.length > 0 || running.size > 0) {
    const jobsMax = (loadavg()[0] ?? 0) > loadPerCoreMax * cores ? cores + 1 : jobsPerCoreMax * cores;
    const isFull = free() < freeCoresMin || [...running.values(), ...waiting.slice(0, 1)].some(isHeavy);
    const capacity = isFull ? 0 : Math.min(running.size + 1, jobsMax);
    while (waiting.length > 0 && running.size < Math.max(cores, capacity)) {
      const job = waiting.shift() as T;
      const ended = run(job).finally(() => running.delete(ended));
      running.set(ended, job);
    }
    const abort = new AbortController();
    const look = pause(lookMs, undefined, { signal: abort.signal }).catch(() => undefined);
    await Promise.race([look, ...running.keys()]);
    abort.abort();
  }
}

/** Says how many cores were free since it was last asked, and 0 when that is less than half a look ago. */
function createFreeCoreMeter(): () => number {
  let before = readCpuTimes();
  return () => {
    const now = readCpuTimes();
    const passed = now.all - before.all;
    if (passed < (cpus().length * lookMs) / 2) return 0;
    const free = ((now.idle - before.idle) / passed) * cpus().length;
    before = now;
    return free;
  };
}

/** The time of processes with a low priority, such as a soak under `nice`, counts as idle: they yield to the tests. */
function readCpuTimes(): { readonly idle: number; readonly all: number } {
  const each = cpus().map((cpu) => cpu.times);
  const all = each.flatMap((one) => Object.values(one)).reduce((total, ms) => total + ms, 0);
  return { idle: each.reduce((total, one) => total + one.idle + one.nice, 0), all };
}
