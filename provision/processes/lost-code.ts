/**
 * Finds topologies whose code is missing on every nimbus, for example after a disk failure. No nimbus can then become
 * leader, and Apache's does not even start, because its ACL check needs each topology's conf. This code therefore reads
 * the disks instead of calling nimbus. Source: LeaderListenerCallback and AclEnforcement of Storm 2.8.
 */

import { gunzipSync } from "node:zlib";
import {
  escapeControls,
  exitCodes,
  type Hint,
  isStormLabError,
  StormLabError,
  suggest,
} from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { gzipThrift, StormTopology } from "../../src/platform/wire/thrift/index.ts";
import { type Runtime, withTimeout } from "../../src/runtime/index.ts";
import { getZooKeeperSettings, readStormConf } from "../../src/storm/conf/index.ts";
import type { Conf } from "../../src/storm/topology/index.ts";
import { type ClusterLayout, listNodesWithRole, type Node } from "../cluster/layout.ts";
import { getLocalStateFolder } from "../cluster/storm-yaml.ts";
import type { NodeFiles, Site } from "../site/site.ts";

export interface LostTopology {
  readonly id: string;
  readonly name: string;
}

/** A blob of which supervisors keep a copy. */
export interface LocalBlob {
  readonly key: string;
  /** The copy's path, relative to the topology's folder on a supervisor. */
  readonly name: string;
}

export interface CodeFile extends LocalBlob {
  /** The paths of the blob's two files in the store of a nimbus. */
  readonly data: string;
  readonly meta: string;
  /** The path of a supervisor's copy. */
  readonly copy: string;
}

export type Disks = Pick<Site, "openFiles">;

const zooKeeperTimeoutMs = 3000;
/** A generous limit, since a conf is normally a few kilobytes. */
const confBytesMax = 64 * 1024 * 1024;

/** Settings that move the blob store away from its default location. */
const blobStoreKeys = ["blobstore.dir", "nimbus.blobstore.class", "storm.local.dir"];

/**
 * Returns the topologies with lost code, or none if ZooKeeper or a nimbus host is unreachable. `clientYaml` is this
 * machine's storm.yaml.
 */
export async function findLostCode(
  runtime: Runtime,
  layout: ClusterLayout,
  disks: Disks,
  clientYaml = layout.clientYaml,
): Promise<LostTopology[]> {
  return selectLostCode(layout, disks, await listTopologies(runtime, clientYaml).catch(() => []));
}

/** Returns the topologies whose code is missing from every nimbus's disk. */
export async function selectLostCode(
  layout: ClusterLayout,
  disks: Disks,
  topologies: readonly LostTopology[],
): Promise<LostTopology[]> {
  if (topologies.length === 0 || blobStoreKeys.some((key) => key in layout.spec.storm)) return [];
  const lost = new Set(topologies);
  try {
    for (const node of listNodesWithRole(layout, "nimbus")) {
      const files = await disks.openFiles(node);
      for (const topology of lost) {
        const blobs = await listCodeFiles(node, topology.id);
        const present = await Promise.all(blobs.map(({ data }) => files.has(data)));
        if (!present.includes(false)) lost.delete(topology);
      }
    }
  } catch (error) {
    if (!isStormLabError(error)) throw error;
    return [];
  }
  return [...lost];
}

/** Returns the paths of the topology's three blobs on a node, whether or not they exist. */
export async function listCodeFiles(node: Node, topologyId: string): Promise<CodeFile[]> {
  // Imported lazily, because few commands need it.
  const { getTopologyBlobKey, stormDistFiles } = await import("../../src/storm/cluster-state/index.ts");
  const blobs = Object.values(stormDistFiles).map((name) => ({ key: getTopologyBlobKey(topologyId, name), name }));
  return locateBlobs(node, topologyId, blobs);
}

/** Returns the paths of a topology's blobs on a node, whether or not they exist. */
export async function locateBlobs(node: Node, topologyId: string, blobs: readonly LocalBlob[]): Promise<CodeFile[]> {
  const { getBlobFolder, NodePaths } = await import("../../src/storm/cluster-state/index.ts");
  const paths = new NodePaths(getLocalStateFolder(node.folder), "");
  return blobs.map(({ key, name }) => ({
    key,
    name,
    data: `${getBlobFolder(paths.blobs, `data_${key}`)}/data`,
    meta: `${getBlobFolder(paths.blobs, `meta_${key}`)}/data`,
    copy: `${paths.stormDist(topologyId)}/${name}`,
  }));
}

/** Reads a supervisor's copy of a topology. Rejects if a file is missing, and returns null if one is damaged. */
export async function readCodeCopy(
  files: NodeFiles,
  node: Node,
  topologyId: string,
): Promise<{ readonly topology: StormTopology; readonly conf: Conf } | null> {
  const { NodePaths, stormDistFiles } = await import("../../src/storm/cluster-state/index.ts");
  const folder = new NodePaths(getLocalStateFolder(node.folder), "").stormDist(topologyId);
  const code = await files.read(`${folder}/${stormDistFiles.code}`);
  const conf = await files.read(`${folder}/${stormDistFiles.conf}`);
  try {
    const text = gunzipSync(conf, { maxOutputLength: confBytesMax }).toString("utf8");
    return { topology: gzipThrift(StormTopology).decode(code), conf: JSON.parse(text) as Conf };
  } catch {
    // Best effort: another supervisor may have an intact copy.
    return null;
  }
}

async function listTopologies(runtime: Runtime, clientYaml: string): Promise<LostTopology[]> {
  const { openClusterState } = await import("../../src/storm/cluster-state/index.ts");
  const { conf } = await readStormConf(runtime, { file: clientYaml, candidates: [], overrides: [] });
  const settings = { ...getZooKeeperSettings(conf), connectionTimeoutMs: zooKeeperTimeoutMs, skipsSlowServers: true };
  await using state = openClusterState(runtime, settings);
  const bases = await withTimeout(runtime.timers, zooKeeperTimeoutMs, state.getStormBases(), () => new Map());
  return [...bases].flatMap(([id, base]) => (base === null ? [] : [{ id, name: base.name }]));
}

function describeLostCode(lost: readonly LostTopology[]): Text {
  const names = lost.map(({ name }) => escapeControls(name)).sort();
  return {
    en: `no nimbus can become the leader, because none has the code for ${names.join(", ")}`,
    zh: `没有 nimbus 能成为 leader，因为它们都没有 ${names.join("、")} 的代码`,
  };
}

function suggestCodeRepair(cluster: string): Hint {
  return suggest(
    {
      en: "run `{0}` to fetch the code from a supervisor or, failing that, discard the topology",
      zh: "运行 `{0}` 从 supervisor 取回代码；无法取回时可选择丢弃该 topology",
    },
    `storm-lab doctor --fix --cluster ${cluster}`,
  );
}

export function lostCodeError(cluster: string, lost: readonly LostTopology[]): StormLabError {
  return new StormLabError({
    code: "SL-DOCTOR-CODE-LOST",
    what: describeLostCode(lost),
    why: {
      en: "ZooKeeper lists the topologies, but their code is not on the nimbus disk, which can happen after reverting to a snapshot",
      zh: "ZooKeeper 中仍有这些 topology，但 nimbus 的磁盘上没有其代码，恢复快照后可能出现这种情况",
    },
    hint: suggestCodeRepair(cluster),
    exitCode: exitCodes.partlyDone,
  });
}
