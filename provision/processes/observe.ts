/**
 * Reads the current state of a cluster on this machine: the files of its folder, and the processes of its pid files.
 */
import {
  isLoopback,
  listFolderIfExists,
  type Runtime,
  readTextIfExists,
  requireFolderFormat,
} from "../../src/runtime/index.ts";
import { type DesiredFile, isSoftwareInstalled } from "../../src/software/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { type ManagedProcess, readPidFile } from "../machine/managed-process.ts";
import type { Observed } from "../plan/make-plan.ts";
import { findOrphans } from "../site/orphans.ts";
import { clusterFolder, getServerPaths, parseServerId } from "../zookeeper-ensemble/layout.ts";
import { findStaleListeners } from "./stale-listeners.ts";
import { findWorkers, type WorkerProcess } from "./workers.ts";

const groupAndOthers = 0o077;

export async function observe(
  runtime: Runtime,
  layout: ClusterLayout,
  files: readonly DesiredFile[],
  folders: readonly string[],
): Promise<Observed> {
  await requireFolderFormat(runtime, layout.folder);
  const texts = await Promise.all(
    files.map(async ({ path }) => [path, await readTextIfExists(runtime.fs, path)] as const),
  );
  const stats = await Promise.all(folders.map(async (path) => [path, await runtime.fs.stat(path)] as const));
  const software = await Promise.all(
    layout.software.map(async (one) => ((await isSoftwareInstalled(runtime, one)) ? one.home : "")),
  );
  const nodeNames = await listExistingNodes(runtime, layout.folder);
  const desiredNames = new Set(layout.nodes.map(({ name }) => name));
  return {
    ...(await observeProcesses(runtime, layout.folder)),
    orphans: await findOrphans(runtime, layout.folder),
    files: new Map(texts),
    folders: new Set(stats.flatMap(([path, stat]) => (stat?.kind === "directory" ? [path] : []))),
    software: new Set(software),
    spareNodes: await keepNodeFolders(
      runtime,
      nodeNames.filter((name) => !desiredNames.has(name)).map((name) => `${layout.folder}/${name}`),
    ),
    isPrivate: (((await runtime.fs.stat(layout.folder))?.mode ?? 0) & groupAndOthers) === 0,
    atOldAddress: await findStuckDaemons(runtime, layout),
  };
}

/**
 * Filters out folders that contain only `storm-local`, which are not real nodes. Apache's workers create such a folder
 * on their own host, because each topology's conf contains nimbus's `storm.local.dir`.
 */
async function keepNodeFolders({ fs }: Runtime, folders: readonly string[]): Promise<string[]> {
  const entries = await Promise.all(folders.map((folder) => listFolderIfExists(fs, folder)));
  return folders.filter((_, index) => entries[index]?.join() !== "storm-local");
}

/** Finds daemons stuck on an old address. storm-lab's daemons rebind automatically, unless they listen on loopback. */
async function findStuckDaemons(runtime: Runtime, { daemons }: ClusterLayout): Promise<string[]> {
  const isApache = (id: string) => daemons.some((daemon) => daemon.id === id && daemon.args.includes("--apache"));
  const stale = await findStaleListeners(runtime, daemons);
  return stale.filter(({ id, address }) => isApache(id) || isLoopback(address)).map(({ id }) => id);
}

/** Returns the processes that run from this folder, regardless of the current cluster file. */
export async function observeProcesses(runtime: Runtime, folder: string) {
  const running = await findRunningDaemons(runtime, folder);
  const workers = await findWorkersBySupervisor(runtime, folder);
  return { running, workers };
}

/** Returns the daemons whose processes still run, by id. */
async function findRunningDaemons(runtime: Runtime, folder: string): Promise<Map<string, ManagedProcess>> {
  const names = await listFolderIfExists(runtime.fs, `${folder}/run`);
  const servers = await listFolderIfExists(runtime.fs, `${folder}/${clusterFolder}`);
  const found = await Promise.all([
    ...names
      .filter((name) => name.endsWith(".pid"))
      .map((name) => readPidFile(runtime, name.slice(0, -".pid".length), `${folder}/run/${name}`)),
    ...servers
      .map(parseServerId)
      .filter((id) => id !== null)
      .map((id) => readPidFile(runtime, `zookeeper${id}`, getServerPaths(folder, id).pidFile)),
  ]);
  return new Map(found.filter((one) => one !== null).map((one) => [one.id, one]));
}

async function findWorkersBySupervisor(
  runtime: Runtime,
  folder: string,
): Promise<Map<string, readonly WorkerProcess[]>> {
  const found = new Map<string, readonly WorkerProcess[]>();
  for (const name of await listExistingNodes(runtime, folder)) {
    const workers = await findWorkers(runtime, `${folder}/${name}`, name);
    // node2 has supervisor1, since the first node has none.
    if (workers.length > 0) found.set(`supervisor${Number(name.slice("node".length)) - 1}`, workers);
  }
  return found;
}

/** Returns the existing folders `node1`, `node2` … */
async function listExistingNodes(runtime: Runtime, folder: string): Promise<string[]> {
  return (await listFolderIfExists(runtime.fs, folder)).filter((name) => /^node[1-9]\d*$/.test(name));
}
