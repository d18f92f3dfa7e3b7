/**
 * Finds the log folders that this daemon serves and cleans: those of its own node, or of all current nodes of a cluster
 * on this machine. The folders also provide the names of these nodes.
 */
import { listFolderIfExists, type Runtime, readTextIfExists } from "../../runtime/index.ts";
import type { UiNode } from "../../storm/client/index.ts";
import { parseStormYaml } from "../../storm/conf/index.ts";
import type { CleanedNode, LogFolders } from "../logviewer/index.ts";
import { findLiveWorkers } from "./live-workers.ts";
import type { UiSettings } from "./settings.ts";

/** How long the folders are cached. Any command that adds or removes a node takes longer than this. */
const freshMs = 1000;

export function logFolders(runtime: Runtime, { clusterFolder, ownLogs }: UiSettings): () => Promise<LogFolders> {
  if (clusterFolder === null) return () => Promise.resolve({ [ownLogs.host]: [ownLogs.folder] });
  let seen: { readonly atMs: number; readonly folders: Promise<LogFolders> } | null = null;
  return () => {
    const nowMs = runtime.clock.monotonicMs();
    if (seen === null || nowMs - seen.atMs > freshMs)
      seen = { atMs: nowMs, folders: listClusterFolders(runtime, clusterFolder) };
    return seen.folders;
  };
}

/** Returns the folders to clean. Skips nodes with an unknown state folder, whose live workers cannot be determined. */
export async function listNodesToClean(runtime: Runtime, settings: UiSettings): Promise<CleanedNode[]> {
  const { clusterFolder, ownLogs, localDir, workerSilentMs } = settings;
  const toCleanedNode = (folder: string, local: string): CleanedNode => {
    return { folder, live: () => findLiveWorkers(runtime, local, workerSilentMs) };
  };
  if (clusterFolder === null) return [toCleanedNode(ownLogs.folder, localDir)];
  return (await listNodes(runtime, clusterFolder)).flatMap(({ values }) => {
    const { "storm.log.dir": folder, "storm.local.dir": local } = values;
    return typeof folder === "string" && typeof local === "string" ? [toCleanedNode(folder, local)] : [];
  });
}

/** Returns names for the nodes with a unique loopback address. Real hosts and shared addresses are not renamed. */
export async function listNodeNames(
  runtime: Runtime,
  { clusterFolder }: Pick<UiSettings, "clusterFolder">,
): Promise<UiNode[]> {
  const nodes = (clusterFolder === null ? [] : await listNodes(runtime, clusterFolder)).map(({ number, values }) => ({
    name: `node${number}`,
    host: String(values["storm.local.hostname"]),
  }));
  const byHost = Map.groupBy(nodes, ({ host }) => host);
  return nodes.filter(({ host }) => /^127(\.\d+){3}$/.test(host) && byHost.get(host)?.length === 1);
}

/** Returns each node's log folders, keyed by host name: `nodeN/logs`, and the logs of ZooKeeper server N. */
async function listClusterFolders(runtime: Runtime, folder: string): Promise<LogFolders> {
  const servers = await listFolderIfExists(runtime.fs, `${folder}/zk-cluster`);
  const folders: Record<string, string[]> = {};
  const nodes = await listNodes(runtime, folder);
  for (const { number, node, values } of nodes) {
    const host = values["storm.local.hostname"];
    // In a multi-host cluster, each host has only one node and one ZooKeeper server.
    const server = servers[nodes.length === 1 ? 0 : number - 1];
    const own = [`${node}/logs`, ...(server === undefined ? [] : [`${folder}/zk-cluster/${server}/logs`])];
    if (typeof host === "string") folders[host] = [...(folders[host] ?? []), ...own];
  }
  return folders;
}

interface ClusterNode {
  readonly number: number;
  /** The node's folder. */
  readonly node: string;
  /** The values in the node's storm.yaml. Empty if the file is missing or invalid. */
  readonly values: Readonly<Record<string, unknown>>;
}

async function listNodes(runtime: Runtime, folder: string): Promise<ClusterNode[]> {
  const numbers = (await listFolderIfExists(runtime.fs, folder))
    .flatMap((name) => /^node(\d+)$/.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
  const nodes: ClusterNode[] = [];
  for (const number of numbers) {
    const node = `${folder}/node${number}`;
    nodes.push({ number, node, values: await readStormYaml(runtime, `${node}/conf/storm.yaml`) });
  }
  return nodes;
}

/** Reads a storm.yaml. Returns an empty object if the file is missing or invalid. */
async function readStormYaml({ fs }: Runtime, path: string): Promise<Readonly<Record<string, unknown>>> {
  const text = await readTextIfExists(fs, path);
  if (text === null) return {};
  try {
    return parseStormYaml(text, path).values;
  } catch {
    return {};
  }
}
