/** Reads the meters' files to compute time to first tuple, throughput and latency. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { computeQuantileMs } from "./buckets.ts";
import type { Reading } from "./meter.ts";

export type Readings = ReadonlyMap<string, Reading>;

/** Reads the files of all tasks whose names begin with `component`. */
export async function readMeters(folder: string, component: string): Promise<Readings> {
  const files = await readTaskFiles(folder, component);
  return new Map([...files].map(([name, text]) => [name, JSON.parse(text) as Reading]));
}

/** Returns the texts of the finished files whose names begin with `prefix`, by name. */
export async function readTaskFiles(folder: string, prefix: string): Promise<ReadonlyMap<string, string>> {
  const names = (await readdir(folder)).filter((name) => name.startsWith(prefix) && !name.endsWith(".new"));
  return new Map(
    await Promise.all(names.map(async (name) => [name, await readFile(join(folder, name), "utf8")] as const)),
  );
}

/** Returns the time of the first count of a process that began counting after `sinceMs`, if there is one. */
export function findFirstAfter(readings: Readings, sinceMs: number): number | undefined {
  const all = [...readings.values()].map(({ firstMs }) => firstMs).filter((ms) => ms > sinceMs);
  return all.length === 0 ? undefined : Math.min(...all);
}

/** Returns true if each task that had counted something has counted more. */
export function hasAdvanced(before: Readings, after: Readings): boolean {
  return pairReadings(before, after).every(({ first, last }) => first.count === 0 || last.count > first.count);
}

/** Returns thousands of tuples a second. */
export function computeRate(before: Readings, after: Readings): number {
  const rates = pairReadings(before, after).map(
    ({ first, last }) => (last.count - first.count) / (last.atMs - first.atMs),
  );
  return rates.reduce((sum, rate) => sum + rate, 0);
}

export function computeLatencies(before: Readings, after: Readings): Record<string, number> {
  const buckets = pairReadings(before, after).map(({ first, last }) => ({
    before: first.buckets,
    after: last.buckets,
  }));
  const latencies = Object.entries(computePercentiles((share) => computeQuantileMs(buckets, share)));
  // Trident's batches have no latencies of their own.
  return Object.fromEntries(latencies.filter(([, ms]) => !Number.isNaN(ms)));
}

/** Computes latency percentiles. `at` returns a quantile in milliseconds. */
export function computePercentiles(at: (share: number) => number): Record<string, number> {
  return { "p50 ms": at(0.5), "p99 ms": at(0.99), "p99.9 ms": at(0.999) };
}

function pairReadings(before: Readings, after: Readings): { first: Reading; last: Reading }[] {
  return [...after].flatMap(([name, last]) => {
    const first = before.get(name);
    return first === undefined ? [] : [{ first, last }];
  });
}
