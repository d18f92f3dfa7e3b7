/** Locates and removes the cgroups that test machines create. */
import { existsSync } from "node:fs";
import { mkdir, readdir, rmdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { eventually, startProcess, timeouts } from "../kit/index.ts";

const cgroups = "/sys/fs/cgroup";
const burialMs = 2000;

/** Returns the path for a new cgroup, nested in the runner's cgroup for this test if there is one. */
export function getCgroupPath(name: string): string {
  return join(process.env.STORM_LAB_TEST_CGROUP ?? "", `storm-lab-test-${process.pid}-${name}`);
}

/**
 * Removes the cgroup from every controller, because some machines have a hierarchy for each. The kernel allows this
 * only after the group's last process has exited.
 */
export async function removeCgroup(name: string): Promise<void> {
  const folders = ["", ...(await readdir(cgroups))].map((folder) => join(cgroups, folder, name));
  const remove = async (): Promise<true | undefined> => {
    for (const folder of folders) await removeEmpty(folder);
    return folders.some((folder) => existsSync(folder)) ? undefined : true;
  };
  // The group stays if another Podman on this machine is using it.
  await eventually(remove, burialMs, `the end of the cgroup ${name}`).catch(() => {});
}

/** Moves a process into a new cgroup with this much memory and no swap. Dispose of it after the process has ended. */
export async function limitMemory(pid: number, megabytes: number): Promise<AsyncDisposable & { folder: string }> {
  const name = `storm-lab-test-${process.pid}-memory-${pid}`;
  const isV1 = existsSync(join(cgroups, "memory"));
  const folder = join(cgroups, isV1 ? "memory" : "", name);
  const swap = join(folder, isV1 ? "memory.swappiness" : "memory.swap.max");
  await mkdir(folder);
  await writeFile(join(folder, isV1 ? "memory.limit_in_bytes" : "memory.max"), `${megabytes}M`);
  if (existsSync(swap)) await writeFile(swap, "0");
  await writeFile(join(folder, "cgroup.procs"), `${pid}`);
  return { folder, [Symbol.asyncDispose]: () => removeCgroup(name) };
}

/** Has the kernel kill a process for lack of memory: it shares a small cgroup with one that needs more than fits. */
export async function killByOom(pid: number): Promise<void> {
  await writeFile(`/proc/${pid}/oom_score_adj`, "1000");
  await using group = await limitMemory(pid, 16);
  const script = 'echo $$ >"$0/cgroup.procs" && exec dd if=/dev/zero of=/dev/null bs=64M count=1';
  await using other = startProcess("sh", ["-c", script, group.folder]);
  await other.exit(timeouts.process);
  await eventually(() => !existsSync(`/proc/${pid}`) || undefined, timeouts.process, `the end of process ${pid}`);
}

/** Removes the innermost group first. */
async function removeEmpty(folder: string): Promise<void> {
  const inner = await readdir(folder, { withFileTypes: true }).catch(() => []);
  for (const entry of inner) if (entry.isDirectory()) await removeEmpty(join(folder, entry.name));
  await rmdir(folder).catch(() => {});
}
