/**
 * Lets a topology finish its pending tuples, and save its open windows, before its workers are stopped. They exit at
 * once, so the tuples would be processed again.
 */
import { type ExecutorSummary, isJavaTopology, type TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import { labSourcesKey } from "../../software/lab-folders.ts";
import { detectEngine, fetchClusterConf, type NimbusCalls } from "../client/index.ts";
import { agentOptionsKey, hasDebugger, StormConf } from "../conf/index.ts";
import { type Conf, isSystemId } from "../topology/index.ts";
import type { NameEvent, SubmitContext } from "./context.ts";
import { DrainLease } from "./drain-lease.ts";
import { describeReplay, listOpenTuples } from "./java-windows.ts";
import type { SavepointContext } from "./savepoint/context.ts";
import { canSave, runAtRest } from "./savepoint/take-savepoint.ts";

export interface DrainContext extends Omit<SubmitContext<NameEvent>, "states"> {
  /** Without it, a TypeScript topology is judged by its statistics, like a Java topology. */
  readonly savepoints?: SavepointContext | undefined;
}

const pollMs = 250;
/** The time for a stateful bolt's next checkpoint, and for a spout to commit its position. */
const commitMs = 2000;
/** Workers without statistics have either just started, or cannot start at all. They get only this long. */
const unreportedSecs = 5;

/**
 * Deactivates the topology, and waits until it is at rest, for at most its message timeout. Returns null if it needs
 * no draining and is left as it is. Otherwise the caller must release the lease, or dispose of it after a kill. If
 * interrupted, it activates the topology again.
 */
export async function drainTopology(context: DrainContext, name: string): Promise<DrainLease | null> {
  const { runtime, client, savepoints, signal, onEvent } = context;
  const { calls } = client;
  // Best effort: a topology that has ended, or whose code is lost, must not block its replacement or a stop.
  const running = await fetchDrainable(calls, name).catch(() => null);
  if (running === null) return null;
  const { id, isSavable, hasStats, conf } = running;
  const timeoutSecs = hasStats ? conf.getNumber("topology.message.timeout.secs") : unreportedSecs;
  const lease = new DrainLease(runtime, (savepoints?.client ?? client).calls, { id, name });
  const deactivate = () => lease.deactivate();
  onEvent({ type: "draining", name, timeoutSecs });
  try {
    const isAtRest =
      savepoints !== undefined && isSavable
        ? await runAtRest({ ...savepoints, onProgress: () => {} }, { name, timeoutSecs }, deactivate)
        : await deactivate().then(() => waitForStillCounters(context, name, conf));
    if (!isAtRest && hasStats) onEvent({ type: "undrained", name });
    signal.throwIfAborted();
    return lease;
  } catch (error) {
    // Best effort: the first error says more, and the lease lapses anyway.
    await lease.release().catch(() => {});
    throw error;
  }
}

/** Returns null if the topology needs no draining. */
export async function fetchDrainable(calls: NimbusCalls, name: string) {
  const { id, status, executors } = await calls.getTopologyInfoByName({ name });
  if (status !== "ACTIVE" || executors.length === 0) return null;
  const topology = await calls.getUserTopology({ id });
  const hasStats = executors.some(({ stats }) => stats !== undefined);
  const isSavable = canSave(topology);
  if (!hasStats && !isSavable) return null;
  // Without stored positions, a TypeScript topology starts over anyway.
  if (!isJavaTopology(topology) && !isSavable && (await detectEngine(calls)) === "storm-lab") return null;
  const own = JSON.parse(await calls.getTopologyConf({ id })) as Conf;
  // A lab without services keeps no totals, and a worker at a breakpoint never comes to rest.
  if ((labSourcesKey in own && !(agentOptionsKey in own)) || hasDebugger(own)) return null;
  const conf = new StormConf({ ...(await fetchClusterConf(calls)), ...own });
  return { id, isSavable, hasStats, conf };
}

/** Also waits for Java's windows to be saved or to close, and warns of those that are left. */
async function waitForStillCounters(context: DrainContext, name: string, conf: StormConf) {
  const { runtime, client, savepoints, signal, onEvent } = context;
  // Best effort: a cluster whose ZooKeeper is down must still be able to stop.
  const listOpen = async () =>
    savepoints === undefined ? [] : listOpenTuples(savepoints.transactional, conf.values).catch(() => []);
  const timeoutMs = conf.getNumber("topology.message.timeout.secs") * 1000;
  const reportMs = conf.getNumber("executor.metrics.frequency.secs") * 1000;
  // Storm counts one random tuple of each 1 / rate, so two counted tuples can be twice as far apart.
  const uncountedMax = 2 / conf.getNumber("topology.stats.sample.rate");
  const wait = { what: `${name} to drain`, intervalMs: pollMs, timeoutMs, isExact: true, signal };
  let count = -1;
  let changedMs = 0;
  const isStill = await waitFor(runtime, wait, async (waitedMs) => {
    const executors = await fetchExecutors(client.calls, name);
    const now = executors.reduce((sum, each) => sum + sumInputs(each, "executed"), 0);
    if (now !== count || (await listOpen()).some(({ failure }) => failure === null)) changedMs = waitedMs;
    count = now;
    const slowestMs = executors.reduce((most, each) => Math.max(most, sumInputs(each, "execute_ms_avg")), 0);
    return waitedMs - changedMs >= reportMs + uncountedMax * slowestMs + commitMs;
  });
  if (!signal.aborted) for (const open of await listOpen()) onEvent({ type: "warning", text: describeReplay(open) });
  return isStill === true;
}

async function fetchExecutors(calls: NimbusCalls, name: string): Promise<TopologyInfo["executors"]> {
  const { executors } = await calls.getTopologyInfoByName({ name });
  return executors.filter(({ component_id }) => !isSystemId(component_id));
}

/** Leaves out ticks and checkpoints, which continue without input. */
function sumInputs({ stats }: ExecutorSummary, counter: "executed" | "execute_ms_avg"): number {
  return [...(stats?.specific.bolt?.[counter].get(":all-time") ?? [])]
    .filter(([{ streamId }]) => !isSystemId(streamId) && streamId !== "$checkpoint")
    .reduce((sum, [, value]) => sum + Number(value), 0);
}
