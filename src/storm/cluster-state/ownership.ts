/**
 * Sets the ACLs of Storm's znodes. If the daemons authenticate to ZooKeeper, only they can write. Unlike in Storm,
 * anyone can still read, so that students can inspect the cluster with any ZooKeeper client.
 */
import { isStormLabError } from "../../platform/base/index.ts";
import { type Acl, permission } from "../../platform/wire/zookeeper/index.ts";
import type { AuthInfo, ZooKeeperClient } from "../../zookeeper/index.ts";
import { baseNodes, otherNodes, type Paths } from "./paths.ts";

/** The `auth` scheme refers to the client that creates the node. */
export const ownersAcl: readonly Acl[] = [{ perms: permission.all, scheme: "auth", id: "" }];
const everybodyReads: readonly Acl[] = [...ownersAcl, { perms: permission.read, scheme: "world", id: "anyone" }];

/** Returns the ACL for nodes that a client creates. */
export function getOwnerAclOptions({ auth = [] }: { readonly auth?: readonly AuthInfo[] }): {
  readonly acl?: readonly Acl[];
} {
  return auth.length === 0 ? {} : { acl: everybodyReads };
}

/**
 * Revokes other clients' write access to Storm's top-level znodes, and to the nodes that nimbus writes below them. The
 * root is changed last, so a protected root shows that the job is complete. Ephemeral nodes are skipped, and so are the
 * nodes of workers, because workers may lack the password.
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

/** Returns true if the node is writable only by its owners, or does not exist. */
async function isClosed(client: ZooKeeperClient, path: string): Promise<boolean> {
  const found = await client.getAcl(path);
  return (
    found === null || found.acl.every(({ scheme, perms }) => scheme !== "world" || (perms & ~permission.read) === 0)
  );
}
