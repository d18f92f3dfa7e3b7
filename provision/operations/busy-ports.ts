/** Finds ports of a cluster that are taken, and the program that has them. */

import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { layoutCluster, type PlannedPort } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { portProblem } from "../machine/launch-daemon.ts";
import { clusterNames, folderOf, haveOwnAddresses, loadCluster, type Place, type PortHolder } from "../site/place.ts";
import { siteOf } from "./site-of.ts";

export interface BusyPort extends PlannedPort {
  /** The daemon that needs the port, such as `zookeeper1`. */
  readonly daemon: string;
  /** The program that uses it: a daemon of another cluster, or any other program. Null: unknown. */
  readonly holder: { readonly cluster: string; readonly daemon: string } | PortHolder | null;
}

/** Returns the first taken port. Null: all are free now. */
export async function busyPort(place: Place, spec: ClusterSpec): Promise<BusyPort | null> {
  const { runtime } = place;
  const layout = layoutCluster(spec, folderOf(place, spec.name), await haveOwnAddresses(runtime));
  for (const planned of layout.daemons.flatMap(({ id, ports }) => ports.map((port) => ({ ...port, daemon: id })))) {
    const { host, port, isInner = false } = planned;
    // Containers use this machine's ports only for connections from outside.
    if (isInner && getTraits(spec).createsMachines) continue;
    if ((await portProblem(runtime, host, port)) === null) continue;
    const own = await holderOf(place, port);
    // A cluster may use its own ports.
    if (own?.cluster !== spec.name) return { ...planned, holder: own ?? (await place.portHolder(host, port)) };
  }
  return null;
}

async function holderOf(place: Place, port: number): Promise<{ cluster: string; daemon: string } | null> {
  for (const cluster of await clusterNames(place)) {
    const layout = await loadCluster(place, cluster).catch(() => null);
    if (layout === null) continue;
    const row = (await siteOf(place, layout).listPortHolders()).find(
      ({ pid, ports }) => pid !== null && ports.includes(port),
    );
    if (row !== undefined) return { cluster, daemon: row.id };
  }
  return null;
}
