/** Matches the slots that nimbus names to the nodes and processes of a cluster. This code is pure. */

import { toInternalLayout } from "../cluster/compute-layout.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProcessRow } from "../site/site.ts";

interface Slot {
  readonly host: string;
  readonly port: number;
}

/** Maps each node name to the host name that nimbus uses for the node. */
export function listInnerHosts(layout: ClusterLayout): ReadonlyMap<string, string> {
  return new Map(toInternalLayout(layout).nodes.map(({ name, address }) => [name, address]));
}

/** Returns the topology's worker in this slot, if there is one. `hosts` comes from `listInnerHosts`. */
export function findSlotWorker(
  hosts: ReadonlyMap<string, string>,
  rows: readonly ProcessRow[],
  topologyId: string,
  slot: Slot,
): ProcessRow | undefined {
  return rows.find(
    ({ topology, node, ports }) => topology === topologyId && hosts.get(node) === slot.host && ports[0] === slot.port,
  );
}
