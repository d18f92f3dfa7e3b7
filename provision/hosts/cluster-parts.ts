/** Lists a cluster's parts: one on each node's host, and one on each former host that has not been cleaned up yet. */
import { isStormLabError } from "../../src/platform/base/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { type ClusterLayout, countNodes, getFolderOnNode } from "../cluster/layout.ts";
import { type ClusterPart, extractNodeLayout, listClusterParts } from "../cluster/node-part.ts";
import type { Host } from "../site/host.ts";
import { type ProvisionContext, readFormerSpecs } from "../site/provision-context.ts";
import { clusterForeignError, requireOwnHost } from "./foreign-host.ts";

/** Rejects with SL-CLUSTER-FOREIGN if the host's address now leads to somebody else's cluster. */
export async function openPartHost(context: ProvisionContext, part: ClusterPart): Promise<Host> {
  const host = await context.hosts.getHost(part.spec, part.number);
  await requireOwnHost(context, host, part);
  return host;
}

/**
 * Returns the parts that remain on hosts which were removed from the cluster. A renamed host does not count as removed,
 * and neither does an address that now leads to another cluster.
 */
export async function findAbandonedParts(context: ProvisionContext, layout: ClusterLayout): Promise<ClusterPart[]> {
  const parts = listPartsOnOtherHosts(layout, await readFormerSpecs(context, layout.spec.name));
  if (parts.length === 0) return [];
  const fetchFolderIds = (some: readonly ClusterPart[]) =>
    Promise.all(some.map((part) => fetchFolderId(context, part)));
  const [own, others] = await Promise.all([fetchFolderIds(listClusterParts(layout)), fetchFolderIds(parts)]);
  const isForeign = await Promise.all(
    parts.map((part) => openPartHost(context, part).then(() => false, clusterForeignError.is)),
  );
  return parts.filter(
    (_, index) => !isForeign[index] && (others[index] === null || !own.includes(others[index] ?? null)),
  );
}

/**
 * Returns an id of the cluster's folder that is independent of the host name used to reach it. Returns null if the
 * folder is missing or the host is unreachable.
 */
async function fetchFolderId(context: ProvisionContext, part: ClusterPart): Promise<string | null> {
  const script = 'cat /proc/sys/kernel/random/boot_id && stat -c "%d %i" "$1"';
  try {
    const host = await openPartHost(context, part);
    const { code, stdout } = await host.run(["sh", "-c", script, "sh", part.layout.folder]);
    return code === 0 ? stdout : null;
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    return null;
  }
}

function listPartsOnOtherHosts(layout: ClusterLayout, former: readonly ClusterSpec[]): ClusterPart[] {
  const seen = new Set(listClusterParts(layout).map(getPartLocation));
  return former.flatMap((spec) =>
    Array.from({ length: countNodes(spec) }, (_, index): ClusterPart => {
      const name = spec.hosts[index]?.host ?? `node${index + 1}`;
      const folder = getFolderOnNode({ ...layout, spec }, index + 1);
      return { name, layout: { ...extractNodeLayout(layout, ""), folder }, spec, number: index + 1 };
    }).filter((part) => !seen.has(getPartLocation(part)) && seen.add(getPartLocation(part))),
  );
}

function getPartLocation({ spec: { hosts }, number }: ClusterPart): string {
  const host = hosts[number - 1];
  return host === undefined ? `${number}` : `${host.host}:${host.port}`;
}

export function runsWorkers({ layout }: ClusterPart): boolean {
  return layout.daemons.some(({ role }) => role === "supervisor");
}
