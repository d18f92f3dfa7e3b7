/** Limits the processor time of a test, with the cpu controller of cgroups (version 1 or 2). */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { removeCgroup } from "./cgroups.ts";

const periodMicros = 100_000;

export interface CpuQuota extends AsyncDisposable {
  /** Returns how often the kernel has stopped the processes because they had used up their share. */
  countThrottles(): number;
}

/** Limits this process and its descendants to `cores` until disposed of. Requires root. */
export function limitCpu(cores: number): CpuQuota {
  const isVersion1 = existsSync("/sys/fs/cgroup/cpu/cpu.cfs_quota_us");
  const mount = isVersion1 ? "/sys/fs/cgroup/cpu" : "/sys/fs/cgroup";
  const ownLine = isVersion1 ? /^\d+:[^:]*\bcpu\b[^:]*:(.*)$/m : /^0::(.*)$/m;
  const former = ownLine.exec(readFileSync("/proc/self/cgroup", "utf8"))?.[1] ?? "/";
  // The name includes the test run, so that the cgroup can be cleaned up if the run is killed.
  const name = `${basename(process.env.STORM_LAB_TEST_RUN ?? "storm-lab-run")}-quota-${process.pid}`;
  const folder = `${mount}/${name}`;
  mkdirSync(folder);
  writeFileSync(`${folder}/${isVersion1 ? "cpu.cfs_quota_us" : "cpu.max"}`, `${Math.round(cores * periodMicros)}`);
  writeFileSync(`${folder}/cgroup.procs`, `${process.pid}`);
  return {
    countThrottles: () => Number(/^nr_throttled (\d+)/m.exec(readFileSync(`${folder}/cpu.stat`, "utf8"))?.[1]),
    async [Symbol.asyncDispose]() {
      writeFileSync(`${mount}${former}/cgroup.procs`, `${process.pid}`);
      await removeCgroup(name);
    },
  };
}
