/** Repairs a cluster whose nimbuses have lost the code of a topology. Each supervisor that runs one of its workers has a copy. */
import { isStormLabError, must } from "../../src/platform/base/index.ts";
import { SettableBlobMeta } from "../../src/platform/wire/thrift/index.ts";
import { type ClusterLayout, listNodesWithRole, type Node } from "../cluster/layout.ts";
import { getLocalStateFolder } from "../cluster/storm-yaml.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { createSite } from "./create-site.ts";
import { prepareClient, withClusterState } from "./stored-state.ts";

export interface CodeCopies {
  /** The nodes whose supervisors have the whole code. */
  readonly holders: readonly string[];
  /** The nodes that could not be asked. */
  readonly unreached: readonly string[];
}

const zooKeeperTimeoutMs = 10_000;

/** Few commands need this code. */
const loadClusterState = () => import("../../src/storm/cluster-state/index.ts");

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
      const copies = await listCopies(node, topologyId);
      const present = await Promise.all(copies.map(({ path }) => files.has(path)));
      if (!present.includes(false)) holders.push(node.name);
    } catch (error) {
      if (!isStormLabError(error)) throw error;
      unreached.push(node.name);
    }
  }
  return { holders, unreached };
}

/** Copies the code from the supervisor of the node `holder` into the blob store of each nimbus, which finds it there by itself. */
export async function restoreCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
  holder: string,
): Promise<void> {
  const { defaultBlobMeta, getBlobFolder, NodePaths } = await loadClusterState();
  const site = createSite(context, layout);
  const node = must(
    layout.nodes.find(({ name }) => name === holder),
    holder,
  );
  const source = await site.openFiles(node);
  for (const { key, path } of await listCopies(node, topologyId)) {
    const bytes = await source.read(path);
    for (const nimbus of listNodesWithRole(layout, "nimbus")) {
      const target = await site.openFiles(nimbus);
      const { blobs } = new NodePaths(getLocalStateFolder(nimbus.folder), "");
      // A blob counts when it has both files, so the bytes come first.
      await target.write(`${getBlobFolder(blobs, `data_${key}`)}/data`, bytes);
      await target.write(`${getBlobFolder(blobs, `meta_${key}`)}/data`, SettableBlobMeta.encode(defaultBlobMeta));
    }
  }
}

/** Removes the topology from ZooKeeper, so that a nimbus can lead. The topology's states and read positions stay. */
export async function forgetTopology(context: ProvisionContext, layout: ClusterLayout, id: string): Promise<void> {
  const { stormDistFiles } = await loadClusterState();
  const keys = Object.values(stormDistFiles).map((file) => `${id}-${file}`);
  const conf = await prepareClient(context, layout, () => {});
  await withClusterState(context, conf, zooKeeperTimeoutMs, (state) => state.forgetTopology(id, keys));
}

/** Returns each blob's key, with the path of its copy on the node. */
async function listCopies(node: Node, topologyId: string): Promise<{ key: string; path: string }[]> {
  const { NodePaths, stormDistFiles } = await loadClusterState();
  const folder = new NodePaths(getLocalStateFolder(node.folder), "").stormDist(topologyId);
  return Object.values(stormDistFiles).map((file) => ({ key: `${topologyId}-${file}`, path: `${folder}/${file}` }));
}
