/**
 * Decides who owns the nodes in ZooKeeper. Where daemons authenticate to ZooKeeper, only they can write,
 * and everybody can read. Storm also forbids reading; in a classroom people look on with any ZooKeeper client.
 */
import { isStormLabError } from "../../platform/base/index.ts";
import { type Acl, permission } from "../../platform/wire/zookeeper/index.ts";
import type { AuthInfo, ZooKeeperClient } from "../../zookeeper/index.ts";
import { baseNodes, otherNodes, type Paths } from "./paths.ts";

/** The scheme `auth` stands for whoever makes the node. */
export const ownersAcl: readonly Acl[] = [{ perms: permission.all, scheme: "auth", id: "" }];
const everybodyReads: readonly Acl[] = [...ownersAcl, { perms: permission.read, scheme: "world", id: "anyone" }];

/** Returns the ACL for nodes that a client makes. */
export function getOwnerAclOptions({ auth = [] }: { readonly auth?: readonly AuthInfo[] }): {
  readonly acl?: readonly Acl[];
} {
  return auth.length === 0 ? {} : { acl: everybodyReads };
}

/**
 * Takes write access from everybody else: first to the folders, then to nimbus's nodes below them,
 * and last to the root. So a closed root means that all is closed.
 * Nodes of workers stay as they are, since their writers may lack the password. So do ephemeral nodes.
 */
export async function takeOver(client: ZooKeeperClient, paths: Paths): Promise<void> {
  if (paths.root === "" || (await isClosed(client, paths.root))) return;
  for (const name of [...baseNodes, ...otherNodes]) {
    const folder = paths.base(name);
    const names = ofNimbus.has(name) ? ((await client.getChildren(folder))?.children ?? []) : [];
    const acl = name === "credentials" ? ownersAcl : everybodyReads;
    await Promise.all(names.map((each) => close(client, `${folder}/${each}`, acl)));
    await close(client, folder, everybodyReads);
  }
  await close(client, paths.root, everybodyReads);
}

const ofNimbus: ReadonlySet<string> = new Set([
  "storms",
  "assignments",
  "credentials",
  "logconfigs",
  "blobstore",
  "blobstoremaxkeysequencenumber",
]);

async function close(client: ZooKeeperClient, path: string, acl: readonly Acl[]): Promise<void> {
  if (await isClosed(client, path)) return;
  try {
    await client.setAcl(path, acl);
  } catch (error) {
    if (!isStormLabError(error, "SL-ZK-NO-NODE")) throw error;
  }
}

/** Returns true when only its owners may write the node, or there is none. */
async function isClosed(client: ZooKeeperClient, path: string): Promise<boolean> {
  const found = await client.getAcl(path);
  return (
    found === null || found.acl.every(({ scheme, perms }) => scheme !== "world" || (perms & ~permission.read) === 0)
  );
}
