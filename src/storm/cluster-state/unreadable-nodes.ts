/** Finds unreadable data among Storm's znodes. Daemons ignore such data, but the user may want to delete it. */
import { getErrorMessage, isStormLabError, pushAll } from "../../platform/base/index.ts";
import { detectCompression } from "../../platform/wire/thrift/index.ts";
import type { NodeData, ZooKeeperClient } from "../../zookeeper/index.ts";
import { isHandMadeCandidate } from "./leader-latch.ts";
import { baseNodes, otherNodes, Paths } from "./paths.ts";
import { findStructType } from "./storm-value.ts";
import { decodeValue, decodeVersion } from "./values.ts";
import { getParentPath } from "./znodes.ts";

export interface UnreadableNode {
  readonly path: string;
  /** A sentence such as `/storm/storms/test holds no StormBase`. */
  readonly what: string;
  /** True if the data is compressed, which means that some version of Storm wrote it and may need it. */
  readonly isOfStorm?: boolean;
}

/** Component errors are the most deeply nested znodes: topology, component, error. */
const depthMax = 3;
/** This many nodes are read at the same time. */
const batch = 200;

/** Searches Storm's whole tree below `root`. The result is sorted by path. */
export async function findUnreadableNodes(client: ZooKeeperClient, root: string): Promise<UnreadableNode[]> {
  const paths = new Paths(root);
  const found: UnreadableNode[] = [];
  let level: string[] = [...baseNodes, ...otherNodes].map((name) => paths.base(name));
  for (let depth = 0; depth < depthMax; depth++) {
    const next: string[] = [];
    for (let at = 0; at < level.length; at += batch) {
      const children = await Promise.all(level.slice(at, at + batch).map((path) => listChildren(client, path)));
      const below = children.flat();
      const nodes = await Promise.all(below.map((path) => client.getData(path)));
      for (const [index, path] of below.entries()) {
        const what = nodes[index] == null ? null : findProblem(paths, path, nodes[index]);
        const isOfStorm = detectCompression(nodes[index]?.data ?? new Uint8Array()) !== null;
        if (what !== null) found.push({ path, what, ...(isOfStorm ? { isOfStorm } : {}) });
      }
      pushAll(next, below);
    }
    level = next;
  }
  return found.sort((a, b) => (a.path < b.path ? -1 : 1));
}

async function listChildren(client: ZooKeeperClient, path: string): Promise<string[]> {
  return ((await client.getChildren(path))?.children ?? []).map((name) => `${path}/${name}`);
}

/** Returns null when nothing is wrong with the node. */
function findProblem(paths: Paths, path: string, { data, stat }: NodeData): string | null {
  if (path.startsWith(`${paths.base("leader-lock")}/`)) {
    return isHandMadeCandidate(path, stat)
      ? `${path} is in the queue for the leader lock, but belongs to no nimbus`
      : null;
  }
  const struct = findStructType(path);
  try {
    if (getParentPath(path) === paths.base("blobstoremaxkeysequencenumber")) decodeVersion(data, path);
    else if (struct !== null) decodeValue(struct, data, path);
    return null;
  } catch (error) {
    if (isStormLabError(error, "SL-STATE-VALUE")) return getErrorMessage(error);
    throw error;
  }
}
