/** Chooses the folder of storm-lab on hosts without logging in to them. */
import type { Runtime } from "../../src/runtime/index.ts";
import { defaultSpec, type SshHostSpec } from "../cluster/cluster-spec.ts";
import { toSshEntry } from "./host-pool.ts";
import type { LocalUser } from "./ssh/target.ts";

/**
 * Returns a folder that the SSH users can create: the tutorial's folder for root, or else one in the user's home. As
 * with `ssh`, users come from the host entries, ~/.ssh/config or `localUser`. Returns null if the hosts have different
 * non-root users, or if the user name has special characters.
 */
export async function chooseDefaultHome(
  runtime: Runtime,
  localUser: LocalUser,
  hosts: readonly SshHostSpec[],
): Promise<string | null> {
  const { resolveTarget } = await import("./ssh/target.ts");
  const targets = await Promise.all(hosts.map((host) => resolveTarget(runtime, localUser, toSshEntry(host))));
  const [user, ...others] = new Set(targets.map((target) => target.user).filter((name) => name !== "root"));
  if (user === undefined) return defaultSpec.home;
  return others.length === 0 && /^[\w.-]+$/.test(user) ? getHomeForUser(`/home/${user}`) : null;
}

/**
 * Returns storm-lab's folder in a user's home on a host. It avoids `~/storm-lab` and `~/.storm-lab`, which may contain
 * the user's own installation and client files.
 */
export function getHomeForUser(userHome: string): string {
  return `${userHome}/storm-lab-node`;
}
