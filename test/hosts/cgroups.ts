/** Finds the groups of processes that a test's machine has made in this machine's kernel. */
import { existsSync } from "node:fs";
import { readdir, rmdir } from "node:fs/promises";
import { join } from "node:path";
import { eventually } from "../kit/index.ts";

const cgroups = "/sys/fs/cgroup";
const burialMs = 2000;

/** Returns the path for a new group. It lies in the one with which the runner measures this test, if there is one. */
export function getCgroupPath(name: string): string {
  return join(process.env.STORM_LAB_TEST_CGROUP ?? "", `storm-lab-test-${process.pid}-${name}`);
}

/**
 * Removes the group of each controller, since some machines have separate ones.
 * The kernel permits it once the last process is gone.
 */
export async function removeCgroup(name: string): Promise<void> {
  const folders = ["", ...(await readdir(cgroups))].map((folder) => join(cgroups, folder, name));
  const remove = async (): Promise<true | undefined> => {
    for (const folder of folders) await removeEmpty(folder);
    return folders.some((folder) => existsSync(folder)) ? undefined : true;
  };
  // Another Podman of this machine may use the same group. Then it stays.
  await eventually(remove, burialMs, `the end of the cgroup ${name}`).catch(() => {});
}

/** Removes the innermost group first. */
async function removeEmpty(folder: string): Promise<void> {
  const inner = await readdir(folder, { withFileTypes: true }).catch(() => []);
  for (const entry of inner) if (entry.isDirectory()) await removeEmpty(join(folder, entry.name));
  await rmdir(folder).catch(() => {});
}
