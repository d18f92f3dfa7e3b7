/**
 * The file that lists the faults on the network between a cluster's nodes. The daemons watch it, and cut or slow their
 * own connections (`src/runtime/faults`).
 */

import { dirname } from "../../src/platform/base/paths.ts";
import {
  type FaultPlan,
  type NetworkFault,
  parseFaultPlan,
  readTextIfExists,
  replaceFile,
} from "../../src/runtime/index.ts";
import { isService, serviceHost } from "../../src/services/index.ts";
import { toInternalLayout } from "../cluster/compute-layout.ts";
import { type ClusterLayout, getFaultFilePath } from "../cluster/layout.ts";
import { getClusterFolder, type ProvisionContext } from "../site/provision-context.ts";

/** Returns the active network faults. */
export async function readNetworkFaults(
  context: ProvisionContext,
  { spec }: ClusterLayout,
): Promise<readonly NetworkFault[]> {
  const text = await readTextIfExists(context.runtime.fs, getFaultFilePath(getClusterFolder(context, spec.name)));
  if (text === null) return [];
  try {
    return parseFaultPlan(text).faults;
  } catch {
    // A file that was edited by hand or cut short counts as empty.
    return [];
  }
}

/** Returns the file's text, which is the same on all machines. */
export function formatFaultFile(layout: ClusterLayout, faults: readonly NetworkFault[]): string {
  const plan: FaultPlan = { v: 1, nodes: listFaultNodes(toInternalLayout(layout)), faults };
  return `${JSON.stringify(plan)}\n`;
}

/** Writes this machine's file. Another command may write it at the same time. */
export async function writeFaults(
  context: ProvisionContext,
  layout: ClusterLayout,
  faults: readonly NetworkFault[],
): Promise<void> {
  const path = getFaultFilePath(getClusterFolder(context, layout.spec.name));
  const { fs, processes } = context.runtime;
  await fs.makeDirectory(dirname(path));
  await replaceFile(fs, path, Buffer.from(formatFaultFile(layout, faults)), `.${processes.pid}`);
}

/** Lists the addresses that identify each node: its IP address if that is not shared, and its daemons' ports. */
function listFaultNodes({ nodes, daemons }: ClusterLayout): FaultPlan["nodes"] {
  const shared = new Set(
    daemons.flatMap(({ role, ports }) => (role === "zookeeper" ? ports.map(({ host }) => host) : [])),
  );
  const isAlone = (address: string) =>
    nodes.filter((node) => node.address === address).length === 1 && !shared.has(address);
  return nodes.map(({ name, address }) => ({
    name,
    hosts: isAlone(address) ? [address] : [],
    places: daemons
      .filter(({ node }) => node === name)
      // Every node has the service ports on loopback. Other machines connect only to the address of node1's proxy.
      .flatMap(({ role, ports }) =>
        role === "proxy" || isService(role) ? ports.filter(({ host }) => host !== serviceHost) : ports,
      )
      .map(({ host, port }) => `${host}:${port}`),
  }));
}
