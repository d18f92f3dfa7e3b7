/**
 * Handles the nodes for quotas. Clients write `/zookeeper/quota<path>/zookeeper_limits`, and the tree writes
 * `…/zookeeper_stats` beside it.
 * Source: Quotas and StatsTrack of ZooKeeper 3.8.
 */

export const quotaRoot = "/zookeeper/quota";
export const limitsName = "zookeeper_limits";
export const statsName = "zookeeper_stats";

export interface QuotaTrack {
  count: number;
  bytes: number;
  /** The hard limit on the number of nodes, or −1 for no limit. */
  countHardLimit: number;
  byteHardLimit: number;
}

/** Returns the longest path with a quota that contains `path` or equals it. Returns null if there is none. */
export function findQuotaPath(limited: ReadonlySet<string>, path: string): string | null {
  if (limited.size === 0) return null;
  let candidate = path;
  while (candidate.length > 1) {
    if (limited.has(candidate)) return candidate;
    candidate = candidate.slice(0, candidate.lastIndexOf("/"));
  }
  return null;
}

/** Turns `/zookeeper/quota/a/b` into `/a/b`; null outside the quota tree. */
export function toLimitedPath(quotaNodePath: string): string | null {
  return quotaNodePath.startsWith(`${quotaRoot}/`) ? quotaNodePath.slice(quotaRoot.length) : null;
}

export function getStatsPath(limitedPath: string): string {
  return `${quotaRoot}${limitedPath}/${statsName}`;
}

export function getLimitsPath(limitedPath: string): string {
  return `${quotaRoot}${limitedPath}/${limitsName}`;
}

/**
 * Reads `count=1,bytes=2`, possibly with `;countHardLimit=` and `;byteHardLimit=`. `=` may also separate the parts.
 * Unknown parts are skipped.
 */
export function parseQuota(text: string): QuotaTrack {
  const track: QuotaTrack = { count: -1, bytes: -1, countHardLimit: -1, byteHardLimit: -1 };
  for (const part of text.split(/[,;]/)) {
    const [name, value] = part.split("=");
    const number = Number(value);
    if (!Number.isFinite(number)) continue;
    if (name === "count" || name === "bytes" || name === "countHardLimit" || name === "byteHardLimit")
      track[name] = number;
  }
  return track;
}

export function formatQuota(track: QuotaTrack): string {
  let text = `count=${track.count},bytes=${track.bytes}`;
  if (track.byteHardLimit !== -1 || track.countHardLimit !== -1) {
    text += `;byteHardLimit=${track.byteHardLimit};countHardLimit=${track.countHardLimit}`;
  }
  return text;
}
