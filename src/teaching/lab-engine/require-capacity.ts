/** Makes room for a lab on its cluster: waits for killed topologies, and offers to kill the others. */

import { waitFor } from "../../runtime/index.ts";
import {
  findSizeError,
  findSlotShortage,
  type LabNeeds,
  type SlotShortage,
  type SlotUsage,
  slotsInUseError,
} from "./capacity.ts";
import type { LabCluster } from "./lab-cluster.ts";

export interface CapacityOptions {
  /** Resolves to true if the topologies that hold the slots may be killed. It is called at most once. */
  readonly confirmKill: (shortage: SlotShortage) => Promise<boolean>;
  /** Called while killed topologies still hold slots that the lab needs. */
  readonly onWait: () => void;
  readonly signal: AbortSignal;
}

/** A killed topology keeps its slots for its message timeout, which is 30 s by default. */
const releaseTimeoutMs = 45_000;
const pollMs = 250;

/**
 * Resolves when the cluster has the supervisors and free slots that the lab needs. Throws SL-LAB-NEEDS if the cluster
 * is too small, and SL-LAB-SLOTS if other topologies keep the slots.
 */
export async function requireCapacity(lab: LabNeeds, cluster: LabCluster, options: CapacityOptions): Promise<void> {
  const first = await waitForRelease(lab, cluster, options);
  if (first === null) return;
  if (!(await options.confirmKill(first))) {
    options.signal.throwIfAborted();
    throw slotsInUseError(first, cluster.name);
  }
  // A topology may have ended while the question was open.
  const { topologies } = await fetchSlotUsage(cluster);
  for (const { name } of topologies) if (first.holders.includes(name)) await cluster.killTopology(name);
  const remaining = await waitForRelease(lab, cluster, options);
  if (remaining !== null) throw slotsInUseError(remaining, cluster.name);
}

/** Returns the shortage that remains after the killed topologies are gone, or after the timeout. */
async function waitForRelease(
  lab: LabNeeds,
  cluster: LabCluster,
  { onWait, signal }: CapacityOptions,
): Promise<SlotShortage | null> {
  const wait = { what: "the slots of killed topologies", intervalMs: pollMs, timeoutMs: releaseTimeoutMs, signal };
  let shortage: SlotShortage | null = null;
  await waitFor(cluster.context.runtime, wait, async () => {
    const usage = await fetchSlotUsage(cluster);
    const sizeError = findSizeError(lab, cluster.layout.spec, usage);
    if (sizeError !== null) throw sizeError;
    shortage = findSlotShortage(lab, usage);
    if (shortage?.isTemporary !== true) return true;
    onWait();
    return false;
  });
  signal.throwIfAborted();
  return shortage;
}

async function fetchSlotUsage({ ui }: LabCluster): Promise<SlotUsage> {
  const [{ supervisors, slotsTotal }, { topologies }] = await Promise.all([
    ui.get("cluster/summary"),
    ui.get("topology/summary"),
  ]);
  return { supervisors, slotsTotal, topologies };
}
