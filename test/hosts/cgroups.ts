/** Locates and removes the cgroups that test machines create. */
import { existsSync } from "node:fs";
import { readdir, rmdir } from "node:fs/promises";
import { join } from "node:path";
import { eventually } from "../kit/index.ts";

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

/** Removes the innermost group first. */
async function removeEmpty(folder: string): Promise<void> {
  const inner = await readdir(folder, { withFileTypes: true }).catch(() => []);
  for (const entry of inner) if (entry.isDirectory()) await removeEmpty(join(folder, entry.name));
  await rmdir(folder).catch(() => {});
}
