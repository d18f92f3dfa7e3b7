/** Runs one process of test files, and measures it. */
import { join } from "node:path";
import { run } from "node:test";
import type { Language } from "../../src/platform/i18n/index.ts";
import { createCgroup } from "./cgroup.ts";
import type { Duration } from "./durations.ts";
import { runGroup, testExecArgv } from "./run-group.ts";
import type { Tally } from "./tally.ts";

export interface JobOptions {
  readonly root: string;
  readonly tally: Tally;
  /** The timeout of each test. */
  readonly timeoutMs: number;
  readonly measuresCpu: boolean;
  /** The language in which the commands of a single file print. */
  readonly language: Language;
}

/** `files` are relative to `root`. Their events go to `tally` as they happen. */
export async function runJob(files: readonly string[], options: JobOptions): Promise<Duration> {
  const { root, tally, timeoutMs, measuresCpu, language } = options;
  await using cgroup = measuresCpu ? createCgroup() : undefined;
  const execArgv = [
    ...(cgroup === undefined ? [] : [cgroup.nodeOption]),
    ...(process.env.STORM_LAB_REWRITE === "1" ? ["--test-update-snapshots"] : []),
    ...testExecArgv,
  ];
  const common = { files: files.map((file) => join(root, file)), cwd: root, execArgv };
  const env = language === "en" ? process.env : { ...process.env, STORM_LAB_LANG: language };
  const startMs = performance.now();
  if (files.length > 1) await runGroup({ ...common, timeoutMs }, (event) => tally.add(event));
  else for await (const event of run({ ...common, env, timeout: timeoutMs })) tally.add(event);
  return { clockSecs: (performance.now() - startMs) / 1000, ...cgroup?.measure() };
}
