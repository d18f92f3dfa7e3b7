/** Estimates what each process of a test run costs, and divides the processes among machines. */

import type { Duration, Durations } from "./durations.ts";
import { getJobName, getKind } from "./plan.ts";

/** One process of test files. */
export interface Job {
  readonly name: string;
  readonly files: readonly string[];
  /** The expected wall-clock time on idle cores. */
  readonly seconds: number;
  /** The cores reserved for the job, from 0.5 to 1. */
  readonly cores: number;
}

/** For a job without a measurement: about the mean of its kind on a busy machine. */
const defaultSeconds: Readonly<Record<string, number>> = { interop: 130, hosts: 190, web: 190, windows: 190 };
const otherDefaultSeconds = 60;
/** The default share of a core. Cluster tests mostly wait, so three of them can share two cores. */
const defaultCores = 0.65;
/** The minimum share of a core, because even a job that mostly waits needs memory and bursts of CPU. */
const coresMin = 0.5;
/** No job reserves more than one core, because none keeps several cores busy all the time. */
const coresMax = 1;
/** If a deadline stopped a job, its duration is estimated as the time that it ran, multiplied by this factor. */
const stoppedFactor = 1.5;

/** Returns the jobs of `files`, longest first, so that no long job is left running alone at the end. */
export function createJobs(files: readonly string[], durations: Durations, getName = getJobName): Job[] {
  return [...Map.groupBy(files, (file) => getName(file))]
    .map(([name, own]) => ({ name, files: own, ...estimateCost(name, durations[name] ?? {}) }))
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

function estimateCost(name: string, duration: Duration): Pick<Job, "seconds" | "cores"> {
  const { clockSecs, cpuSecs, stalledSecs = 0, stoppedAfterSecs = 0 } = duration;
  const assumed = defaultSeconds[getKind(name)] ?? otherDefaultSeconds;
  const seconds = clockSecs === undefined ? assumed : Math.max(clockSecs - stalledSecs, 0.1);
  const used = cpuSecs === undefined ? defaultCores : cpuSecs / seconds;
  return {
    seconds: Math.max(seconds, stoppedFactor * stoppedAfterSecs),
    cores: startsJavaClusters(name) ? coresMax : Math.min(Math.max(used, coresMin), coresMax),
  };
}

/** Returns whether a test starts Java clusters. These need more CPU: three of them on two cores time out. */
function startsJavaClusters(file: string): boolean {
  return (
    /^test\/interop\/(access|differential|engines|kafka|labs|multilang|nimbus|services)\//.test(file) ||
    /^test\/(windows\/(word-count|npm-test|kafka)|(windows|hosts)\/.*java)/.test(file)
  );
}
