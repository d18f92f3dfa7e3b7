/**
 * Repairs a cluster whose nimbuses have lost the code, the library jars or other blobs of a topology.
 * Each supervisor that runs one of its workers has a copy.
 */

import { Readable } from "node:stream";
import { getErrorMessage, isStormLabError, must } from "../../src/platform/base/index.ts";
import { isJavaTopology, listDependencyKeys, SettableBlobMeta } from "../../src/platform/wire/thrift/index.ts";
import { waitFor } from "../../src/runtime/index.ts";
import type { NimbusClient } from "../../src/storm/client/index.ts";
import { listMappedBlobs } from "../../src/storm/conf/index.ts";
import { type ClusterLayout, listNodesWithRole, type Node } from "../cluster/layout.ts";
import { getNodeHostName } from "../cluster/node-part.ts";
import {
  type CodeFile,
  findLostCode,
  listCodeFiles,
  locateBlobs,
  lostCodeError,
  readCodeCopy,
} from "../processes/lost-code.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { NodeFiles } from "../site/site.ts";
import { requireNode } from "./choose.ts";
import { createSite } from "./create-site.ts";
import { prepareClient, withClusterState } from "./stored-state.ts";
import { uploadWorkerStorm } from "./worker-storm.ts";

export interface CodeCopies {
  /** The first node whose supervisor has the code and all library jars, with the blobs that it can restore. */
  readonly holder: { readonly node: string; readonly keys: readonly string[] } | null;
  /** The hosts that could not be reached. */
  readonly unreached: readonly string[];
}

/** A supervisor's copy of a topology. */
interface Copy {
  readonly files: NodeFiles;
  /** The blobs that the supervisor has unchanged. The code comes last. */
  readonly blobs: readonly CodeFile[];
  /** The keys of the other blobs of `topology.blobstore.map`, such as archives that the supervisor has unpacked. */
  readonly uncopied: readonly string[];
  readonly isJava: boolean;
}

const zooKeeperTimeoutMs = 10_000;
/** How long nimbus may take to become the leader. Apache's nimbus has to start a JVM first. */
const leaderTimeoutMs = 120_000;
const leaderPollMs = 500;

export async function findCodeCopies(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
): Promise<CodeCopies> {
  const unreached: string[] = [];
  for (const node of listNodesWithRole(layout, "supervisor")) {
    try {
      const copy = await openCopy(context, layout, topologyId, node);
      if (copy !== null) return { holder: { node: node.name, keys: copy.blobs.map(({ key }) => key) }, unreached };
    } catch (error) {
      if (!isStormLabError(error)) throw error;
      unreached.push(getNodeHostName(layout, node.name));
    }
  }
  return { holder: null, unreached };
}

/**
 * Copies a topology's blobs from the supervisor on node `holder` to the disk of each nimbus that lacks its code, where
 * nimbus discovers them. Blobs that a nimbus still has are kept. Call `finishRestore` afterwards.
 */
export async function restoreCode(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
  holder: string,
): Promise<void> {
  const { defaultBlobMeta } = await import("../../src/storm/cluster-state/index.ts");
  const { files, blobs } = must(await openCopy(context, layout, topologyId, requireNode(layout, holder)), holder);
  for (const nimbus of listNodesWithRole(layout, "nimbus")) {
    const target = await createSite(context, layout).openFiles(nimbus);
    const codePaths = (await listCodeFiles(nimbus, topologyId)).map(({ data }) => data);
    if (await hasAll(target, codePaths)) continue;
    // The code is written last, because a nimbus becomes the leader as soon as it has the code.
    for (const [index, { data, meta }] of (await locateBlobs(nimbus, topologyId, blobs)).entries()) {
      if (await hasAll(target, [data, meta])) continue;
      // Write the data file last, because its existence marks the blob as complete.
      await target.write(meta, SettableBlobMeta.encode(defaultBlobMeta));
      await target.write(data, await files.read(must(blobs[index], data).copy));
    }
  }
}

/**
 * Waits for a leader, uploads the blobs that it still lacks, and asks it for each blob that the topology needs. Returns
 * the keys of those that are still missing. Rejects with SL-DOCTOR-CODE-LOST if another topology's code is lost, and
 * with the last error of nimbus if none becomes the leader in time.
 */
export async function finishRestore(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
  holder: string,
): Promise<string[]> {
  const { runtime } = context;
  const { NimbusClient } = await import("../../src/storm/client/index.ts");
  const lost = await findLostCode(runtime, layout, createSite(context, layout));
  if (lost.length > 0) throw lostCodeError(layout.spec.name, lost);
  const copy = must(await openCopy(context, layout, topologyId, requireNode(layout, holder)), holder);
  await using client = new NimbusClient({
    runtime,
    conf: await prepareClient(context, layout, () => {}),
    retryTimes: 0,
  });
  let lastError: unknown;
  const wait = { what: "a nimbus leader", intervalMs: leaderPollMs, timeoutMs: leaderTimeoutMs };
  const missing = await waitFor(runtime, wait, () =>
    uploadMissingBlobs(client, copy).catch(async (error: unknown) => {
      if (!isStormLabError(error)) throw error;
      runtime.log.debug(`Nimbus is not ready: ${getErrorMessage(error)}`);
      lastError = error;
      await client.resetLeader();
      return null;
    }),
  );
  if (missing === undefined) throw lastError;
  if (copy.isJava && layout.spec.engine === "storm-lab") await uploadWorkerStorm(context, layout, client, () => {});
  return missing;
}

/** Returns the keys of the blobs that are missing afterwards. */
async function uploadMissingBlobs(client: NimbusClient, { files, blobs, uncopied }: Copy): Promise<string[]> {
  const { listMissingBlobs, openBlobMeta, writeBlob } = await import("../../src/storm/client/index.ts");
  const keys = blobs.map(({ key }) => key);
  const absent = await listMissingBlobs(client.calls, keys);
  for (const { key, copy } of blobs)
    if (absent.includes(key)) await writeBlob(client, key, Readable.from([await files.read(copy)]), openBlobMeta);
  return listMissingBlobs(client.calls, [...keys, ...uncopied]);
}

/** Returns null unless the node's supervisor has the topology's code and all of its library jars. */
async function openCopy(
  context: ProvisionContext,
  layout: ClusterLayout,
  topologyId: string,
  node: Node,
): Promise<Copy | null> {
  const { dependenciesFolder } = await import("../../src/storm/java/worker/index.ts");
  const files = await createSite(context, layout).openFiles(node);
  const hasCopies = (blobs: readonly CodeFile[]) =>
    hasAll(
      files,
      blobs.map(({ copy }) => copy),
    );
  const code = await listCodeFiles(node, topologyId);
  const stored = (await hasCopies(code)) ? await readCodeCopy(files, node, topologyId) : null;
  if (stored === null) return null;
  const { topology, conf } = stored;
  // Apache's supervisor links each jar under its key. Source: AsyncLocalizer of Storm 2.8.
  const jars = listDependencyKeys(topology).map((key, index) => ({
    key,
    name: layout.spec.engine === "storm-lab" ? `${dependenciesFolder}/${index}.jar` : key,
  }));
  const libraries = await locateBlobs(node, topologyId, jars);
  if (!(await hasCopies(libraries))) return null;
  const mapped = listMappedBlobs(conf);
  const plain: CodeFile[] = [];
  for (const blob of await locateBlobs(
    node,
    topologyId,
    mapped.filter(({ uncompress }) => !uncompress),
  ))
    if (await files.has(blob.copy)) plain.push(blob);
  const uncopied = mapped.map(({ key }) => key).filter((key) => !plain.some((blob) => blob.key === key));
  return { files, blobs: [...libraries, ...plain, ...code], uncopied, isJava: isJavaTopology(topology) };
}

async function hasAll(files: NodeFiles, paths: readonly string[]): Promise<boolean> {
  for (const path of paths) if (!(await files.has(path))) return false;
  return true;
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
