/** Chooses the folder of storm-lab on hosts without logging in to them. */
import type { FileSystem } from "../../src/runtime/index.ts";
import { defaultSpec, type SshHostSpec } from "../cluster/cluster-spec.ts";
import { toSshEntry } from "./host-pool.ts";
import type { LocalUser } from "./ssh/target.ts";

/**
 * Returns a folder that the users of these hosts can make: the tutorial's for root, and otherwise one in the user's
 * usual home folder. Users come from the hosts, from ~/.ssh/config, or from `localUser`, as with `ssh`.
 * Null means that several ordinary users have no folder in common, or the user's name does not fit into a plain path.
 */
export async function chooseDefaultHome(
  fs: FileSystem,
  localUser: LocalUser,
  hosts: readonly SshHostSpec[],
): Promise<string | null> {
  const { resolveTarget } = await import("./ssh/target.ts");
  const targets = await Promise.all(hosts.map((host) => resolveTarget(fs, localUser, toSshEntry(host))));
  const [user, ...others] = new Set(targets.map((target) => target.user).filter((name) => name !== "root"));
  if (user === undefined) return defaultSpec.home;
  return others.length === 0 && /^[\w.-]+$/.test(user) ? getHomeForUser(`/home/${user}`) : null;
}

/**
 * Returns storm-lab's folder below a user's home folder on a host. Somebody who types on that host has the executable
 * or a clone as `~/storm-lab`, and the client's files in `~/.storm-lab`.
 */
export function getHomeForUser(userHome: string): string {
  return `${userHome}/storm-lab-node`;
}
