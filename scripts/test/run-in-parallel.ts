/** Runs jobs side by side, so that tests that wait for a cluster run beside tests that compute. */
import type { Job } from "./jobs.ts";

/** Whenever some of the `cores` are free, starts the first job that fits. A job that needs more runs alone. */
export async function runInParallel(
  jobs: readonly Job[],
  run: (job: Job) => Promise<void>,
  cores: number,
): Promise<void> {
  const waiting = new Set(jobs);
  const running = new Map<Job, Promise<void>>();
  while (waiting.size + running.size > 0) {
    for (const job of waiting) {
      const reservedCores = [...running.keys()].reduce((sum, other) => sum + other.cores, 0);
      if (running.size > 0 && reservedCores + job.cores > cores) continue;
      waiting.delete(job);
      const ended = run(job).finally(() => running.delete(job));
      running.set(job, ended);
    }
    await Promise.race(running.values());
  }
}
