/**
 * Counts the processor time of a test with a cgroup (version 2). Daemons detach, so no parent can count theirs.
 * The test's processes are in NAME/processes. Its containers and its hosts with systemd get groups beside that one.
 */
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { removeCgroup } from "../../test/hosts/cgroups.ts";
import type { Duration } from "./durations.ts";

/** Disposal kills what is left in the group, and removes it. */
export interface Cgroup extends AsyncDisposable {
  /** The option with which a process of Node enters the group. */
  readonly nodeOption: string;
  measure(): Omit<Duration, "clockSecs">;
}

/** Returns undefined if the system has no cgroups, or if this user may not create one. */
export function createCgroup(): Cgroup | undefined {
  const mount = ["/sys/fs/cgroup", "/sys/fs/cgroup/unified"].find((path) => existsSync(`${path}/cgroup.controllers`));
  if (mount === undefined) return undefined;
  // The name includes the run's id, so that the reaper can find the cgroups of a killed run.
  const name = `${basename(process.env.STORM_LAB_TEST_RUN ?? "storm-lab-run")}-${randomUUID()}`;
  const folder = `${mount}/${name}`;
  try {
    mkdirSync(folder);
  } catch (error) {
    if (["EACCES", "EPERM", "EROFS"].includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
  mkdirSync(`${folder}/processes`);
  const readSeconds = (file: string, microseconds: RegExp) =>
    Number(microseconds.exec(readFileSync(`${folder}/${file}`, "utf8"))?.[1] ?? 0) / 1e6;
  return {
    nodeOption: `--import=${import.meta.resolve("./enter-cgroup.ts")}?${folder}`,
    measure: () => ({
      cpuSecs: readSeconds("cpu.stat", /^usage_usec (\d+)/m),
      ...(existsSync("/proc/pressure/cpu") && { stalledSecs: readSeconds("cpu.pressure", /^full .*total=(\d+)/m) }),
    }),
    async [Symbol.asyncDispose]() {
      // Before Linux 5.14 there is no cgroup.kill, so the reaper kills leftover processes.
      if (existsSync(`${folder}/cgroup.kill`)) writeFileSync(`${folder}/cgroup.kill`, "1");
      await removeCgroup(name);
    },
  };
}
