/**
 * Sets, reads and deletes quotas. The protocol has no request for that: a client writes nodes below `/zookeeper/quota`.
 */
import { type StormLabError, suggest } from "../../platform/base/index.ts";
import {
  getLimitsPath,
  getStatsPath,
  limitsName,
  parseQuota,
  type QuotaTrack,
  quotaRoot,
} from "../server/tree/quotas.ts";
import type { ZooKeeperOperations } from "./client.ts";
import { zkBadArgumentsError } from "./client-errors.ts";
import { checkPath } from "./paths.ts";
import { createParents, deleteNodes, listSubtree, noNodeError } from "./subtrees.ts";

export interface Quota {
  /** The data of the quota's limits node and stats node, such as `count=2,bytes=-1`. */
  readonly limits: string;
  readonly used: string;
}

/** Returns null if the node has no quota of its own. */
export async function readQuota(client: ZooKeeperOperations, path: string): Promise<Quota | null> {
  checkPath(path);
  if (path === "/") return null;
  const limits = await client.getData(getLimitsPath(path));
  const used = await client.getData(getStatsPath(path));
  return limits === null ? null : { limits: limits.data?.toString() ?? "", used: used?.data?.toString() ?? "" };
}

/** Changes the given limits, and keeps the others. −1 means no limit. Throws SL-ZK-NO-NODE and SL-ZK-BAD-ARGUMENTS. */
export async function setQuota(client: ZooKeeperOperations, path: string, limits: Partial<QuotaTrack>): Promise<void> {
  const before = await readQuota(client, path);
  const data = formatLimits({ ...parseQuota(before?.limits ?? ""), ...limits });
  if (before !== null) {
    await client.setData(getLimitsPath(path), data);
    return;
  }
  if (path === "/" || `${path}/`.startsWith("/zookeeper/")) throw systemNodeError(path);
  if ((await client.exists(path)) === null) throw noNodeError(path);
  const other = (await listLimitedPaths(client)).find(
    (one) => one.startsWith(`${path}/`) || path.startsWith(`${one}/`),
  );
  if (other !== undefined) throw nestedQuotaError(path, other);
  await createParents(client, getLimitsPath(path));
  await client.create(getLimitsPath(path), data);
  // The server counts the subtree when this node appears.
  await client.create(getStatsPath(path), Buffer.from("count=0,bytes=0"));
}

/** Deletes the quota's nodes, and those above them that no other quota needs. */
export async function deleteQuota(client: ZooKeeperOperations, path: string): Promise<void> {
  let node = `${quotaRoot}${path}`;
  await deleteNodes(client, node, { recursive: true, version: -1, confirm: async () => {} });
  for (node = getParent(node); node !== quotaRoot; node = getParent(node)) {
    if ((await client.exists(node))?.numChildren !== 0) return;
    await client.delete(node);
  }
}

function getParent(path: string): string {
  return path.slice(0, path.lastIndexOf("/"));
}

async function listLimitedPaths(client: ZooKeeperOperations): Promise<string[]> {
  const nodes = await listSubtree(client, quotaRoot);
  return nodes.filter((node) => node.endsWith(`/${limitsName}`)).map((node) => getParent(node).slice(quotaRoot.length));
}

/**
 * Formats the limits as zkCli does. The extra `=` after the byte limit makes ZooKeeper before 3.7 stop parsing before
 * the hard limits, which it does not support.
 */
function formatLimits({ count, bytes, byteHardLimit, countHardLimit }: QuotaTrack): Buffer {
  return Buffer.from(`count=${count},bytes=${bytes}=;byteHardLimit=${byteHardLimit};countHardLimit=${countHardLimit}`);
}

function systemNodeError(path: string): StormLabError {
  return zkBadArgumentsError({
    what: { en: `cannot set a quota on ${path}`, zh: `无法为 ${path} 设置配额` },
    why: { en: "/ and /zookeeper are reserved by ZooKeeper", zh: "/ 和 /zookeeper 由 ZooKeeper 保留" },
    hint: { en: "specify one of your own nodes", zh: "请指定你自己的节点" },
  });
}

function nestedQuotaError(path: string, other: string): StormLabError {
  const isChild = other.length > path.length;
  return zkBadArgumentsError({
    what: {
      en: `${path} has a ${isChild ? "child" : "parent"} ${other} which has a quota`,
      zh: `${path} 的${isChild ? "子孙" : "祖先"}节点 ${other} 已有配额`,
    },
    why: { en: "quotas cannot be nested", zh: "配额不能嵌套" },
    hint: suggest(
      { en: "run `{0}` to remove the other quota", zh: "运行 `{0}` 删除已有的配额" },
      `storm-lab zk delquota ${other}`,
    ),
  });
}
