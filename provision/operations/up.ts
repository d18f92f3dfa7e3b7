/** Plans `up` and the other commands that bring a cluster to the state in its file. */
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { readCopy } from "../cluster/file-copy.ts";
import { withScheduler } from "../cluster/scheduler-code.ts";
import { applyPlan } from "../processes/apply.ts";
import { layoutToWrite, type Place } from "../site/place.ts";
import type { PreparedUp, Site } from "../site/site.ts";
import { refuseMove } from "./refuse-move.ts";
import { siteOf } from "./site-of.ts";

/** Reads and plans, but changes nothing. `clusterFile`: the text of `spec`. `upgrade`: see `Site.planUp`. Throws SL-CLUSTER-MOVED. */
export async function prepareUp(
  place: Place,
  spec: ClusterSpec,
  clusterFile: string,
  upgrade = false,
): Promise<PreparedUp> {
  await refuseMove(place, spec);
  return (await siteToWrite(place, spec, clusterFile)).planUp(clusterFile, upgrade);
}

/** Also works for a cluster whose nodes still belong to another engine. It then shows what `up` will do later. */
export async function prepareChange(place: Place, spec: ClusterSpec, clusterFile: string): Promise<PreparedUp> {
  return (await siteToWrite(place, spec, clusterFile)).planUp(clusterFile);
}

/** Writes the cluster's folder with start-all.sh and stop-all.sh, and starts nothing. The cluster must not exist yet. */
export async function layOut(place: Place, spec: ClusterSpec, clusterFile: string): Promise<void> {
  await applyPlan(place.runtime, await (await siteToWrite(place, spec, clusterFile)).planFiles(clusterFile));
}

async function siteToWrite(place: Place, spec: ClusterSpec, clusterFile: string): Promise<Site> {
  const layout = await layoutToWrite(place, spec);
  return siteOf(place, await withScheduler(place.runtime, layout, readCopy(clusterFile).source));
}
