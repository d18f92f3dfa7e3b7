/** Creates the `Site` for a cluster's target. */

import { FsError, ignoreMissing } from "../../src/runtime/index.ts";
import { defaultSpec } from "../cluster/cluster-spec.ts";
import { layoutCluster } from "../cluster/compute-layout.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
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

/** Loads the layout for `down`. If the cluster file is missing or invalid, only local files can be removed. */
export async function loadLayoutForRemoval(context: ProvisionContext, name: string): Promise<ClusterLayout> {
  const layout = await loadCluster(context, name).catch(ignoreBrokenCluster);
  return layout ?? layoutCluster({ ...defaultSpec, name }, getClusterFolder(context, name), true);
}

/**
 * Ignores an invalid cluster so that it can be removed. Rethrows read errors, since the file may list running hosts.
 */
export function ignoreBrokenCluster(error: unknown): null {
  return error instanceof FsError ? ignoreMissing(error, null) : null;
}
