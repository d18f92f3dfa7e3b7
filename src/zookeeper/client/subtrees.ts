/** Operations on several znodes, like `ls -R` and `deleteall` of ZooKeeper's own command line. They are not atomic. */
import { type StormLabError, suggest } from "../../platform/base/index.ts";
import type { ZooKeeperClient } from "./client.ts";
import { zkNoNodeError } from "./client-errors.ts";

/** The maximum number of nodes that `ls -R` and `delete -r` visit. */
const treeNodesMax = 1_000_000;

/** Returns the node and everything below it, level by level, parents first. Throws SL-ZK-NO-NODE. */
export async function listSubtree(client: ZooKeeperClient, path: string): Promise<string[]> {
  if ((await client.exists(path)) === null) throw noNodeError(path);
  const paths = [path];
  for (let at = 0; at < paths.length && paths.length <= treeNodesMax; at++) {
    const parent = paths[at] as string;
    const names = [...((await client.getChildren(parent))?.children ?? [])].sort();
    for (const name of names) paths.push(parent === "/" ? `/${name}` : `${parent}/${name}`);
  }
  return paths;
}

/** Creates the missing ancestors of `path` as persistent nodes without data. */
export async function createParents(client: ZooKeeperClient, path: string): Promise<void> {
  const parts = path.split("/").slice(1, -1);
  for (let count = 1; count <= parts.length; count++) {
    const above = `/${parts.slice(0, count).join("/")}`;
    if ((await client.exists(above)) === null) await client.create(above);
  }
}

export interface DeleteOptions {
  /** True means that the nodes below are deleted too, children first. */
  readonly recursive: boolean;
  /** The version that the node at `path` must have. -1: any. */
  readonly version: number;
  /** Called before more than one node is deleted. If it rejects, nothing is deleted. */
  readonly confirm: (count: number) => Promise<void>;
}

/** Returns the number of nodes. Throws SL-ZK-NO-NODE and SL-ZK-BAD-VERSION. */
export async function deleteNodes(
  client: ZooKeeperClient,
  path: string,
  { recursive, version, confirm }: DeleteOptions,
): Promise<number> {
  const paths = recursive ? (await listSubtree(client, path)).reverse() : [path];
  if (paths.length > 1) await confirm(paths.length);
  for (const one of paths) {
    const gone = await client.delete(one, one === path ? version : -1);
    if (!gone && one === path) throw noNodeError(path);
  }
  return paths.length;
}

export function noNodeError(path: string): StormLabError {
  return zkNoNodeError({
    what: { en: `there is no node ${path}`, zh: `节点 ${path} 不存在` },
    why: { en: "nobody has created it, or it was deleted", zh: "没有人创建过它，或者它已被删除" },
    hint: suggest({ en: "{0}   lists all nodes", zh: "{0}   列出所有节点" }, "storm-lab zk ls / -R"),
  });
}
