/**
 * Lets a topology finish its pending tuples, and saves what it has only in memory, before its workers are stopped. They
 * exit at once, so the tuples would be processed again.
 */
import { isStormLabError } from "../../platform/base/index.ts";
import {
  isJavaTopology,
  listKafkaSpouts,
  listStatefulBolts,
  type StormTopology,
  type TopologyInfo,
} from "../../platform/wire/thrift/index.ts";
import { pause, waitFor } from "../../runtime/index.ts";
import { labSourcesKey } from "../../software/lab-folders.ts";
import { detectEngine, fetchClusterConf, type NimbusCalls } from "../client/index.ts";
import { agentOptionsKey, hasDebugger, StormConf } from "../conf/index.ts";
import { toBlobPrefix } from "../savepoint/index.ts";
import type { Conf } from "../topology/index.ts";
import type { DrainContext, SavepointContext } from "./context.ts";
import { DrainLease } from "./lease.ts";
import { discardLeftoverBlobs } from "./leftover-blobs.ts";
import { saveMemoryStates } from "./memory-states.ts";
import { Request } from "./request.ts";
import { canSave, describeRunning, restMs, waitForRest } from "./rest.ts";
import { waitForStillCounters } from "./still-counters.ts";

/** Workers without statistics have either just started, or cannot start at all. They get only this long. */
const unreportedSecs = 5;
/** The longest wait for a kill or a rebalance that is already under way. */
const busyMsMax = 180_000;

interface Drainable {
  readonly info: TopologyInfo;
  readonly topology: StormTopology;
  readonly hasStats: boolean;
  readonly conf: StormConf;
}

/** Returns true if the topology's next workers continue where these stop. */
export function keepsProgress(topology: StormTopology): boolean {
  return canSave(topology) || listKafkaSpouts(topology).length > 0 || listStatefulBolts(topology).length > 0;
}

/**
 * Deactivates the topology, and waits until it is at rest. Returns null if it needs no draining and is left as it is,
 * or has been killed. Otherwise the caller must release the lease, or dispose of it after a kill. If interrupted, it
 * activates the topology again.
 */
export async function drainTopology(context: DrainContext, name: string): Promise<DrainLease | null> {
  const { runtime, client, savepoints, signal } = context;
  // Best effort: a topology that has ended, or whose code is lost, must not block its replacement or a stop.
  const drainable = await waitUntilSettled(context, name)
    .then((info) => info && fetchDrainable(client.calls, info))
    .catch(() => null);
  signal.throwIfAborted();
  if (drainable == null) return null;
  const lease = new DrainLease(runtime, (savepoints?.client ?? client).calls, drainable.info);
  try {
    await drain(context, drainable, () => lease.deactivate());
    signal.throwIfAborted();
    return lease;
  } catch (error) {
    // Best effort: the first error says more, and the lease lapses anyway.
    await lease.release().catch(() => {});
    throw error;
  }
}

/** Drains a topology whose spouts nimbus has stopped. Returns its description from before. */
export async function drainInactive(context: DrainContext, id: string): Promise<TopologyInfo> {
  const info = await context.client.calls.getTopologyInfo({ id });
  const drainable = await fetchDrainable(context.client.calls, info);
  if (drainable !== null) await drain(context, drainable, async () => {});
  return info;
}

/** Waits while nimbus drains the topology itself. Rejects once a killed topology is gone. */
function waitUntilSettled({ runtime, client: { calls }, signal }: DrainContext, name: string) {
  const wait = { what: `the kill or rebalance of ${name}`, intervalMs: 250, timeoutMs: busyMsMax, signal };
  return waitFor(runtime, wait, async (waitedMs) => {
    const info = await calls.getTopologyInfoByName({ name });
    const { id, status } = info;
    if (status === "ACTIVE" || status === "INACTIVE" || !keepsProgress(await calls.getUserTopology({ id })))
      return info;
    // This ends the user's wait, but not the drain.
    if (status === "KILLED" && waitedMs === 0) await calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } });
    return null;
  });
}

/** Returns null if the topology needs no draining. */
async function fetchDrainable(calls: NimbusCalls, info: TopologyInfo): Promise<Drainable | null> {
  const { id, status, executors } = info;
  if (executors.length === 0) return null;
  const topology = await calls.getUserTopology({ id });
  const hasStats = executors.some(({ stats }) => stats !== undefined);
  if (!hasStats && !canSave(topology)) return null;
  // Without stored positions, a TypeScript topology starts over anyway.
  const isOwn = !isJavaTopology(topology) && (await detectEngine(calls)) === "storm-lab";
  if (!keepsProgress(topology) && (isOwn || status !== "ACTIVE")) return null;
  const own = JSON.parse(await calls.getTopologyConf({ id })) as Conf;
  // A Java lab without services keeps no totals, and a worker at a breakpoint never comes to rest.
  if ((labSourcesKey in own && !(agentOptionsKey in own) && !canSave(topology)) || hasDebugger(own)) return null;
  return { info, topology, hasStats, conf: new StormConf({ ...(await fetchClusterConf(calls)), ...own }) };
}

async function drain(context: DrainContext, drainable: Drainable, deactivate: () => Promise<void>): Promise<void> {
  const { savepoints, signal, onEvent } = context;
  const { info, topology, hasStats, conf } = drainable;
  const { name } = info;
  const messageSecs = conf.getNumber("topology.message.timeout.secs");
  const timeoutSecs = hasStats || info.status !== "ACTIVE" ? messageSecs : unreportedSecs;
  onEvent({ type: "draining", name });
  const isAtRest =
    savepoints !== undefined && canSave(topology)
      ? await drainTasks({ ...savepoints, onProgress: () => {} }, drainable, timeoutSecs, deactivate)
      : await deactivate().then(() => waitForStillCounters(context, name, conf));
  if (!isAtRest && hasStats && !signal.aborted) onEvent({ type: "undrained", name });
}

/**
 * Calls `deactivate` once the topology is at rest, or has failed to come to rest, and keeps its spouts paused until the
 * workers have noticed. Returns whether it came to rest.
 */
async function drainTasks(
  context: SavepointContext,
  { info, topology }: Drainable,
  timeoutSecs: number,
  deactivate: () => Promise<void>,
): Promise<boolean> {
  const request = new Request(context, info, true);
  try {
    const running = describeRunning(info, topology, timeoutSecs);
    await request.begin();
    const atRest = await waitForRest(context, request, running);
    await deactivate();
    // A snapshot needs all tasks. If some aren't open, the last one is still current, unless a worker has crashed.
    if (atRest.size === running.components.size) await saveMemoryStates(context, request, running, atRest);
    if (!running.isInactive) await pause(context.runtime.timers, restMs);
    return true;
  } catch (error) {
    if (!isStormLabError(error) || !error.code.startsWith("SL-SAVEPOINT-")) throw error;
    if (!context.signal.aborted) await deactivate();
    return false;
  } finally {
    await request.release();
    await discardLeftoverBlobs(context.client, toBlobPrefix(info.name, "save", request.id));
  }
}
