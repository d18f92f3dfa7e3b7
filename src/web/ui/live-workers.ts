/**
 * Finds the live workers of a node in its storm.local.dir. A worker is alive if its process runs, if its last heartbeat
 * is recent, or if it is being launched. Source: WorkerLogs.getAliveIds of Storm 2.8, which uses only heartbeats, and
 * so misses paused workers.
 */

import { LSWorkerHeartbeat } from "../../platform/wire/thrift/index.ts";
import { listFolderIfExists, type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { LocalState, localStateKeys } from "../../storm/cluster-state/index.ts";
import type { LiveWorkers } from "../logviewer/index.ts";

/**
 * Returns a node's live workers. `silentMs` is the age at which a heartbeat no longer counts:
 * supervisor.worker.timeout.secs. Rejects if the workers cannot be determined.
 */
export async function findLiveWorkers(runtime: Runtime, localDir: string, silentMs: number): Promise<LiveWorkers> {
  const ids = new Set<string>();
  const slots = new Set<string>();
  for (const id of await listFolderIfExists(runtime.fs, `${localDir}/workers`)) {
    const home = `${localDir}/workers/${id}`;
    const heartbeat = await new LocalState(runtime, `${home}/heartbeats`).get(
      localStateKeys.workerHeartbeat,
      LSWorkerHeartbeat,
    );
    const hasHeartbeat = heartbeat !== null && runtime.clock.nowMs() - heartbeat.time_secs * 1000 < silentMs;
    if (!hasHeartbeat && !(await isRunning(runtime, `${home}/pids`))) continue;
    ids.add(id);
    const [topologyId, port] = await Promise.all(
      ["topology", "port"].map((name) => readTextIfExists(runtime.fs, `${home}/${name}`)),
    );
    if (topologyId && port) slots.add(`${topologyId.trim()}/${port.trim()}`);
    if (heartbeat !== null) slots.add(`${heartbeat.topology_id}/${heartbeat.port}`);
  }
  return { ids, slots };
}

/** Returns true if the worker's process is running, or if no pid is recorded yet. */
async function isRunning(runtime: Runtime, pids: string): Promise<boolean> {
  const all = await listFolderIfExists(runtime.fs, pids);
  for (const name of all) {
    const identity = await readTextIfExists(runtime.fs, `${pids}/${name}`);
    if (identity !== null && runtime.processes.getIdentity(Number(name)) === identity.trim()) return true;
  }
  return all.length === 0;
}
