/** Reads the present state of a cluster on this machine: the files of its folder, and the processes of its pid files. */
import { isLoopback, namesIn, type Runtime, textOf } from "../../src/base/index.ts";
import { isThere } from "../apache/get-software.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { type ManagedProcess, readPidFile } from "../machine/managed-process.ts";
import type { WantedFile } from "../machine/wanted-file.ts";
import type { Observed } from "../plan/make-plan.ts";
import { clusterFolder, idOfFolder, seatFiles } from "../zookeeper-ensemble/layout.ts";
import { findStaleListeners } from "./stale-listeners.ts";
import { type WorkerProcess, workersOf } from "./workers.ts";

const groupAndOthers = 0o077;

export async function observe(
  runtime: Runtime,
  layout: ClusterLayout,
  files: readonly WantedFile[],
  folders: readonly string[],
): Promise<Observed> {
  const texts = await Promise.all(files.map(async ({ path }) => [path, await textOf(runtime.fs, path)] as const));
  const stats = await Promise.all(folders.map(async (path) => [path, await runtime.fs.stat(path)] as const));
  const software = await Promise.all(
    layout.software.map(async (one) => ((await isThere(runtime, one)) ? one.home : "")),
  );
  const nodeNames = await existingNodes(runtime, layout.folder);
  const wanted = new Set(layout.nodes.map(({ name }) => name));
  return {
    ...(await observeProcesses(runtime, layout.folder)),
    files: new Map(texts),
    folders: new Set(stats.flatMap(([path, stat]) => (stat?.kind === "directory" ? [path] : []))),
    software: new Set(software),
    spareNodes: nodeNames.filter((name) => !wanted.has(name)).map((name) => `${layout.folder}/${name}`),
    isPrivate: (((await runtime.fs.stat(layout.folder))?.mode ?? 0) & groupAndOthers) === 0,
    atOldAddress: await findStuckDaemons(runtime, layout),
  };
}

/** Leaves out daemons that move to the new address by themselves: those of storm-lab do, unless they listen on loopback. */
async function findStuckDaemons(runtime: Runtime, { daemons }: ClusterLayout): Promise<string[]> {
  const isApache = (id: string) => daemons.some((daemon) => daemon.id === id && daemon.args.includes("--apache"));
  const stale = await findStaleListeners(runtime, daemons);
  return stale.filter(({ id, address }) => isApache(id) || isLoopback(address)).map(({ id }) => id);
}

/** Returns what runs from this folder, whatever the cluster's file says now. */
export async function observeProcesses(runtime: Runtime, folder: string) {
  const [running, workers] = [await runningDaemons(runtime, folder), await workersBySupervisor(runtime, folder)];
  return { running, workers };
}

/** Returns the daemons whose processes still run, by id. */
async function runningDaemons(runtime: Runtime, folder: string): Promise<Map<string, ManagedProcess>> {
  const names = await namesIn(runtime.fs, `${folder}/run`);
  const servers = await namesIn(runtime.fs, `${folder}/${clusterFolder}`);
  const found = await Promise.all([
    ...names
      .filter((name) => name.endsWith(".pid"))
      .map((name) => readPidFile(runtime, name.slice(0, -".pid".length), `${folder}/run/${name}`)),
    ...servers
      .map(idOfFolder)
      .filter((id) => id !== null)
      .map((id) => readPidFile(runtime, `zookeeper${id}`, seatFiles(folder, id).pidFile)),
  ]);
  return new Map(found.filter((one) => one !== null).map((one) => [one.id, one]));
}

async function workersBySupervisor(runtime: Runtime, folder: string): Promise<Map<string, readonly WorkerProcess[]>> {
  const found = new Map<string, readonly WorkerProcess[]>();
  for (const name of await existingNodes(runtime, folder)) {
    const workers = await workersOf(runtime, `${folder}/${name}`, name);
    // node2 has supervisor1, since the first node has none.
    if (workers.length > 0) found.set(`supervisor${Number(name.slice("node".length)) - 1}`, workers);
  }
  return found;
}

/** Returns the existing folders `node1`, `node2` … */
async function existingNodes(runtime: Runtime, folder: string): Promise<string[]> {
  return (await namesIn(runtime.fs, folder)).filter((name) => /^node[1-9]\d*$/.test(name));
}
