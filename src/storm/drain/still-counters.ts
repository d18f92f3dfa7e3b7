/** Judges by its statistics whether a topology is at rest, if its tasks can't be asked, as in Java. */
import type { ExecutorSummary, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { waitFor } from "../../runtime/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import type { StormConf } from "../conf/index.ts";
import { isSystemId } from "../topology/index.ts";
import type { DrainContext } from "./context.ts";
import { describeReplay, listOpenTuples } from "./java-windows.ts";

const pollMs = 250;
/** The time for a stateful bolt's next checkpoint, and for a spout to commit its position. */
const commitMs = 2000;

/** Also waits for Java's windows to be saved or to close, and warns of those that are left. */
export async function waitForStillCounters(context: DrainContext, name: string, conf: StormConf): Promise<boolean> {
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
