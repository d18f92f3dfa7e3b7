/** Decides where a cluster lives. */

import { FsError, ignoreMissing } from "../../src/runtime/index.ts";
import { defaultSpec } from "../cluster/cluster-spec.ts";
import { type ClusterLayout, layoutCluster } from "../cluster/layout.ts";
import { HostSite } from "../hosts/host-site.ts";
import { LocalSite } from "../processes/local-site.ts";
import { getClusterFolder, loadCluster, type ProvisionContext } from "../site/provision-context.ts";
import type { Site } from "../site/site.ts";

export function createSite(context: ProvisionContext, layout: ClusterLayout): Site {
  return layout.spec.target === "processes" ? new LocalSite(context, layout) : new HostSite(context, layout);
}

export async function loadSiteForRemoval(context: ProvisionContext, name: string): Promise<Site> {
  return createSite(context, await loadLayoutForRemoval(context, name));
}

/** For `down`. When the cluster's file is missing or invalid, only this machine's part is known. */
export async function loadLayoutForRemoval(context: ProvisionContext, name: string): Promise<ClusterLayout> {
  const layout = await loadCluster(context, name).catch(ignoreBrokenCluster);
  return layout ?? layoutCluster({ ...defaultSpec, name }, getClusterFolder(context, name), true);
}

/** A broken cluster can still be removed. But a failed read is thrown, since that file may name hosts that run. */
export function ignoreBrokenCluster(error: unknown): null {
  return error instanceof FsError ? ignoreMissing(error, null) : null;
}
