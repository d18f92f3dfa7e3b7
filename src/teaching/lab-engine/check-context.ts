/** Gives a lab's checks what they need. Only labs that use a cluster get one. */
import type { CheckContext, FolderCheckContext, Lab } from "./lab.ts";
import type { LabCluster } from "./lab-cluster.ts";

/** Returns the cluster to ask; rejects when there is none. */
export type OpenCluster = () => Promise<LabCluster>;

export async function createCheckContext(
  { needs }: Lab,
  context: FolderCheckContext,
  open: OpenCluster,
): Promise<CheckContext> {
  // The checks of a lab without a cluster do not use one, as their type says.
  return needs === null ? (context as CheckContext) : { ...context, cluster: await open() };
}
