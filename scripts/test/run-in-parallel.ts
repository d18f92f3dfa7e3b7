/** Runs jobs side by side, so that tests that wait for a cluster run beside tests that compute. */
import type { Job } from "./jobs.ts";

/** The maximum factor by which parallel jobs slow each other down. */
const slowdown = 1.25;

export interface ParallelOptions {
  readonly cores: number;
  /** These jobs start only if they are expected to end in time, and their signal is aborted when the time is up. */
  readonly optional?: readonly Job[];
  /** The time for the optional jobs, from now. The other jobs always run to their end. Default: 0. */
  readonly withinMs?: number;
}

/** Starts the jobs in their order, while the cores of those that run add up to at most `cores`. */
export async function runInParallel(
  jobs: readonly Job[],
  run: (job: Job, signal?: AbortSignal) => Promise<void>,
  { cores, optional = [], withinMs = 0 }: ParallelOptions,
): Promise<void> {
  const deadlineMs = performance.now() + withinMs;
  const deadline = new AbortController();
  const timer = setTimeout(() => deadline.abort(), Math.max(withinMs, 0));
  const running = new Map<Promise<void>, Job>();
  const countReservedCores = () => [...running.values()].reduce((sum, job) => sum + job.cores, 0);
  try {
    for (const job of jobs) {
      const isOptional = optional.includes(job);
      const isTooLate = () => isOptional && performance.now() + slowdown * job.seconds * 1000 > deadlineMs;
      while (!isTooLate() && countReservedCores() + job.cores > cores) await Promise.race(running.keys());
      if (isTooLate()) continue;
      const ended = run(job, isOptional ? deadline.signal : undefined).finally(() => running.delete(ended));
      running.set(ended, job);
    }
    await Promise.all(running.keys());
  } finally {
    clearTimeout(timer);
  }
}
