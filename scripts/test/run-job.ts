/** Runs one process of test files, and measures it. */
import { join } from "node:path";
import { run } from "node:test";
import { createCgroup } from "./cgroup.ts";
import type { Measurement } from "./durations.ts";
import type { TestResult } from "./results.ts";
import { runGroup, testExecArgv } from "./run-group.ts";
import type { Tally } from "./tally.ts";

export interface JobOptions {
  readonly root: string;
  readonly tally: Tally;
  /** The timeout of each test. */
  readonly timeoutMs: number;
  readonly measuresCpu: boolean;
  /** Stops a job of one file. The tests that it cuts off do not count. */
  readonly signal?: AbortSignal | undefined;
}

export interface JobResult {
  /** `stopped`: the signal came before the end, and nothing had failed. */
  readonly outcome: "passed" | "failed" | "stopped";
  /** One result per file. A stopped job has none. */
  readonly results: readonly TestResult[];
  readonly measurement: Measurement;
}

/** `files` are relative to `root`. Their events go to `tally` as they happen. */
export async function runJob(files: readonly string[], options: JobOptions): Promise<JobResult> {
  const { root, tally, timeoutMs, measuresCpu, signal } = options;
  await using cgroup = measuresCpu ? createCgroup() : undefined;
  const execArgv = cgroup === undefined ? testExecArgv : [cgroup.nodeOption, ...testExecArgv];
  const common = { files: files.map((file) => join(root, file)), cwd: root, execArgv };
  const startMs = performance.now();
  if (files.length > 1) await runGroup({ ...common, timeoutMs }, (event) => tally.add(event));
  else
    for await (const event of run({ ...common, timeout: timeoutMs, signal })) {
      if (signal?.aborted) break;
      tally.add(event);
    }
  const elapsedMs = performance.now() - startMs;
  const measurement = { clockSecs: elapsedMs / 1000, ...cgroup?.measure() };
  const durationMs = Math.round(elapsedMs / files.length);
  const results = files.map((name) => ({ name, ...tally.getCounts(name), durationMs }));
  if (results.some(({ failed }) => failed > 0)) return { outcome: "failed", results, measurement };
  return signal?.aborted
    ? { outcome: "stopped", results: [], measurement }
    : { outcome: "passed", results, measurement };
}
