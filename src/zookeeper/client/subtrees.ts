/** Operations on several znodes, like `ls -R` and `deleteall` of ZooKeeper's own command line. They are not atomic. */
import { pushAll, type StormLabError, suggest } from "../../platform/base/index.ts";
import { errorCode } from "../../platform/wire/zookeeper/index.ts";
import type { ReadOptions, ZooKeeperOperations } from "./client.ts";
import { serverError, zkBadArgumentsError, zkNoNodeError } from "./client-errors.ts";

/** The maximum number of nodes that `ls -R` and `delete -r` visit. */
const treeNodesMax = 1_000_000;

/**
 * Returns the node and everything below it in zkCli's order: a node's children, and then what is below each of them.
 * `options` apply to each `getChildren` call. Throws SL-ZK-NO-NODE.
 */
export async function listSubtree(
  client: ZooKeeperOperations,
  path: string,
  options: ReadOptions = {},
): Promise<string[]> {
  if ((await client.exists(path, options)) === null) throw noNodeError(path);
  const paths = [path];
  const unvisited = [path];
  while (unvisited.length > 0 && paths.length <= treeNodesMax) {
    const parent = unvisited.pop() as string;
    const names = [...((await client.getChildren(parent, options))?.children ?? [])].sort();
    const children = names.map((name) => (parent === "/" ? `/${name}` : `${parent}/${name}`));
    pushAll(paths, children);
    pushAll(unvisited, children.reverse());
  }
  return paths;
}

/** Creates the missing ancestors of `path` as persistent nodes without data. */
export async function createParents(client: ZooKeeperOperations, path: string): Promise<void> {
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

/** Returns the number of deleted nodes. Throws SL-ZK-NO-NODE and SL-ZK-BAD-VERSION. */
export async function deleteNodes(
  client: ZooKeeperOperations,
  path: string,
  { recursive, version, confirm }: DeleteOptions,
): Promise<number> {
  const paths = recursive ? (await listSubtree(client, path)).reverse() : [path];
  if (paths.length > 1) {
    // Check first that the node itself can be deleted, so that a failure does not come after its children are gone.
    if (path === "/" || path === "/zookeeper") throw undeletableError(path);
    if (version !== -1 && (await client.exists(path))?.version !== version)
      throw serverError(errorCode.badVersion, "delete", path);
    await confirm(paths.length);
  }
  for (const one of paths) {
    const gone = await client.delete(one, one === path ? version : -1);
    if (!gone && one === path) throw noNodeError(path);
  }
  return paths.length;
}

export function noNodeError(path: string): StormLabError {
  return zkNoNodeError({
    what: { en: `node ${path} does not exist`, zh: `节点 ${path} 不存在` },
    why: { en: "it was never created, or it was deleted", zh: "该节点从未创建，或已被删除" },
    hint: suggest({ en: "run `{0}` to list all nodes", zh: "运行 `{0}` 列出所有节点" }, "storm-lab zk ls / -R"),
    details: { path },
  });
}

function undeletableError(path: string): StormLabError {
  return zkBadArgumentsError({
    what: { en: `cannot delete ${path}`, zh: `无法删除 ${path}` },
    why: { en: "/ and /zookeeper are reserved by ZooKeeper", zh: "/ 和 /zookeeper 由 ZooKeeper 保留" },
    hint: suggest(
      {
        en: "run `{0}` to list the nodes, then specify one of your own",
        zh: "运行 `{0}` 列出节点，然后指定你自己创建的节点",
      },
      "storm-lab zk ls /",
    ),
  });
}
