/** Matches the slots that nimbus names to the nodes and processes of a cluster. This code is pure. */
import { type ClusterLayout, toInternalLayout } from "../cluster/layout.ts";
import type { ProcessRow } from "../site/site.ts";

interface Slot {
  readonly host: string;
  readonly port: number;
}

/** Returns the name of the slot's node, or its host if the cluster has no such node. Nimbus knows the nodes' inner names. */
export function findSlotNode(layout: ClusterLayout, { host }: Slot): string {
  return toInternalLayout(layout).nodes.find(({ address }) => address === host)?.name ?? host;
}

/** Returns the topology's worker in this slot, if there is one. */
export function findSlotWorker(
  layout: ClusterLayout,
  rows: readonly ProcessRow[],
  topologyId: string,
  slot: Slot,
): ProcessRow | undefined {
  const hosts = new Map(toInternalLayout(layout).nodes.map(({ name, address }) => [name, address]));
  return rows.find(
    ({ topology, node, ports }) => topology === topologyId && hosts.get(node) === slot.host && ports[0] === slot.port,
  );
}
