/**
 * Cleans up the processes and folders of a test run, also after Ctrl-C or `kill -9`: daemons outlive the test that has
 * started them. The reaper is a process of its own, which waits for the end of the runner. It needs /proc, so other
 * systems have none.
 */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { globSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

/** The search for processes is repeated, because a supervisor may start a worker just before being killed. */
const searchesMax = 50;
const searchPauseMs = 100;

/**
 * Sets STORM_LAB_TEST_RUN to a new file, in which test/kit/temporary.ts records its folders.
 * When this process ends, each process that has inherited that value is killed, and the folders are removed.
 * A run within a run belongs to the outer one.
 */
export function startReaper(): void {
  if (process.platform !== "linux") delete process.env.STORM_LAB_TEST_RUN;
  if (process.platform !== "linux" || process.env.STORM_LAB_TEST_RUN !== undefined) return;
  const runFile = join(tmpdir(), `storm-lab-run-${randomUUID()}`);
  writeFileSync(runFile, "", { flag: "wx", mode: 0o600 });
  spawn(process.execPath, [import.meta.filename, runFile], {
    detached: true,
    stdio: ["pipe", "ignore", "inherit"],
  }).unref();
  process.env.STORM_LAB_TEST_RUN = runFile;
}

async function reap(runFile: string): Promise<void> {
  for (let search = 0; search < searchesMax && killProcesses(runFile) > 0; search++) await pause(searchPauseMs);
  const folders = readFileSync(runFile, "utf8").split("\n").slice(0, -1);
  for (const path of [runFile, ...folders]) rmSync(path, { recursive: true, force: true, maxRetries: 3 });
  for (const cgroup of globSync(`/sys/fs/cgroup/{,unified/,cpu/}${basename(runFile)}-*`)) {
    // Import lazily, because this module loads the whole test kit, and most runs leave no cgroup.
    const { removeCgroup } = await import("../../test/hosts/cgroups.ts");
    await removeCgroup(basename(cgroup));
  }
}

/** Kills the processes of the test run, and returns how many were found. */
function killProcesses(runFile: string): number {
  let count = 0;
  for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
    try {
      if (!readFileSync(`/proc/${pid}/environ`, "utf8").split("\0").includes(`STORM_LAB_TEST_RUN=${runFile}`)) continue;
      process.kill(Number(pid), "SIGKILL");
      count++;
    } catch {
      // The process has ended, or belongs to another user.
    }
  }
  return count;
}

if (import.meta.main) {
  await once(process.stdin.resume(), "close");
  await reap(process.argv[2] ?? "");
}
