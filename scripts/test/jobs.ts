/** Estimates what each process of a test run costs, and divides the processes among machines. */

import type { Duration, Durations } from "./durations.ts";
import { getJobName } from "./plan.ts";

/** One process of test files. */
export interface Job {
  readonly name: string;
  readonly files: readonly string[];
  /** The expected wall-clock time on idle cores. */
  readonly seconds: number;
  /** The cores reserved for the job, in steps of 0.5. */
  readonly cores: number;
}

/** Assumed for a job that was never measured. */
const defaultDuration: Duration = { clockSecs: 60 };
/** Cores are reserved in these steps. Even a job that mostly waits gets one step, for its bursts. */
const coreStep = 0.5;

/** Returns the jobs of `files`, longest first, so that no long job is left running alone at the end. */
export function createJobs(files: readonly string[], durations: Durations, getName = getJobName): Job[] {
  return [...Map.groupBy(files, (file) => getName(file))]
    .map(([name, own]) => ({ name, files: own, ...estimateCost(durations[name] ?? defaultDuration) }))
    .sort((a, b) => b.seconds - a.seconds);
}

/** Returns the jobs of `shard`, which is `I/N` and counts from 1. The N shards take about equally long. */
export function selectShard(jobs: readonly Job[], shard: string): Job[] {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count) throw new Error(`--shard is "${shard}", but must be like 2/6`);
  const loads = Array.from({ length: count }, () => 0);
  return jobs.filter(({ seconds, cores }) => {
    const least = Math.min(...loads);
    const chosen = loads.indexOf(least);
    loads[chosen] = least + seconds * cores;
    return chosen === index - 1;
  });
}

function estimateCost({ clockSecs, cpuSecs, stalledSecs = 0 }: Duration): Pick<Job, "seconds" | "cores"> {
  const seconds = Math.max(clockSecs - stalledSecs, 0.1);
  const usedCores = (cpuSecs ?? seconds) / seconds;
  return { seconds, cores: Math.max(Math.round(usedCores / coreStep), 1) * coreStep };
}
