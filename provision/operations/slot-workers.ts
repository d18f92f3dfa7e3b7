/** Matches the slots that nimbus names to the nodes and processes of a cluster. This code is pure. */
import { type ClusterLayout, toInternalLayout } from "../cluster/layout.ts";
import type { ProcessRow } from "../site/site.ts";

interface Slot {
  readonly host: string;
  readonly port: number;
}

/** Returns the host by which nimbus knows each node, by the node's name. */
export function listInnerHosts(layout: ClusterLayout): ReadonlyMap<string, string> {
  return new Map(toInternalLayout(layout).nodes.map(({ name, address }) => [name, address]));
}

/** Returns the topology's worker in this slot, if there is one. `hosts`: those of `listInnerHosts`. */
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
