/**
 * Repairs a cluster whose nimbuses have lost the code of a topology.
 * Each supervisor that runs one of its workers has a copy.
 */

import { isStormLabError, must } from "../../src/platform/base/index.ts";
import { SettableBlobMeta } from "../../src/platform/wire/thrift/index.ts";
import { type ClusterLayout, listNodesWithRole } from "../cluster/layout.ts";
import { getNodeHostName } from "../cluster/node-part.ts";
import { listCodeFiles } from "../processes/lost-code.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { createSite } from "./create-site.ts";
import { prepareClient, withClusterState } from "./stored-state.ts";

export interface CodeCopies {
  /** The nodes whose supervisors have the whole code. */
  readonly holders: readonly string[];
  /** The hosts that could not be reached. */
  readonly unreached: readonly string[];
}

const zooKeeperTimeoutMs = 10_000;

export async function findCodeCopies(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
): Promise<CodeCopies> {
  const holders: string[] = [];
  const unreached: string[] = [];
  for (const node of listNodesWithRole(layout, "supervisor")) {
    try {
      const files = await createSite(context, layout).openFiles(node);
      const copies = await listCodeFiles(node, topologyId);
      const present = await Promise.all(copies.map(({ copy }) => files.has(copy)));
      if (!present.includes(false)) holders.push(node.name);
    } catch (error) {
      if (!isStormLabError(error)) throw error;
      unreached.push(getNodeHostName(layout, node.name));
    }
  }
  return { holders, unreached };
}

/** Copies the code from the supervisor on node `holder` into each nimbus's blob store, where nimbus discovers it. */
export async function restoreCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
  holder: string,
): Promise<void> {
  const { defaultBlobMeta } = await import("../../src/storm/cluster-state/index.ts");
  const site = createSite(context, layout);
  const node = must(
    layout.nodes.find(({ name }) => name === holder),
    holder,
  );
  const source = await site.openFiles(node);
  const contents = new Map<string, Uint8Array>();
  for (const { key, copy } of await listCodeFiles(node, topologyId)) contents.set(key, await source.read(copy));
  for (const nimbus of listNodesWithRole(layout, "nimbus")) {
    const target = await site.openFiles(nimbus);
    for (const { key, data, meta } of await listCodeFiles(nimbus, topologyId)) {
      // Write the data file last, because its existence marks the blob as complete.
      await target.write(meta, SettableBlobMeta.encode(defaultBlobMeta));
      await target.write(data, must(contents.get(key), key));
    }
  }
}

/**
 * Removes the topology from ZooKeeper, so that a nimbus can become leader again. The topology's states and read
 * positions stay.
 */
export async function forgetTopology(context: ProvisionContext, layout: ClusterLayout, id: string): Promise<void> {
  const keys = (await listCodeFiles(must(layout.nodes[0], "node1"), id)).map(({ key }) => key);
  const conf = await prepareClient(context, layout, () => {});
  await withClusterState(context, conf, zooKeeperTimeoutMs, (state) => state.forgetTopology(id, keys));
}
