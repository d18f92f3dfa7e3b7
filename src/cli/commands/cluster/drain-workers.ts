/** Drains the topologies whose workers a command is about to stop, and activates them again afterwards. */
import { isNimbusResponding, type StoppedTopologies, toInternalLayout } from "../../../../provision/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import type { ExecutorSummary } from "../../../platform/wire/thrift/index.ts";
import { waitFor } from "../../../runtime/index.ts";
import { NimbusClient } from "../../../storm/client/index.ts";
import { readStormConf, type StormConf } from "../../../storm/conf/index.ts";
import { type DrainLease, drainTopology, listUnsavedStates, openSavepointContext } from "../../../storm/drain/index.ts";
import type { SubmitEvent } from "../../../storm/submit/index.ts";
import { describeMemoryLoss, requireConsent } from "../../../storm/topology/states.ts";
import { parseTopologyName } from "../../../storm/topology/topology-id.ts";
import type { CommandContext } from "../../command.ts";
import { warn } from "../shared/texts.ts";
import { printSubmitEvent } from "../topology/submit/submit-output.ts";

/**
 * Calls `action`, telling it whether any topology was drained. If so, it must leave nimbus and ZooKeeper running.
 * Nothing is drained while nimbus is down.
 */
export async function withDrainedWorkers<T>(
  context: CommandContext,
  stopped: StoppedTopologies,
  action: (isDrained: boolean) => Promise<T>,
): Promise<T> {
  const { runtime, layout, topologyIds } = stopped;
  if (topologyIds.length === 0 || !(await isNimbusResponding(runtime, layout))) return action(false);
  // The client renews the leases, so it stays open during the action.
  await using client = new NimbusClient({ runtime, conf: await readClientConf(stopped) });
  const drained: DrainLease[] = [];
  try {
    await drainAll(context, stopped, client, drained);
    return await action(drained.length > 0);
  } finally {
    for (const lease of drained) await activate(context, stopped, lease);
  }
}

/** Adds each topology that it deactivates to `drained`, so that the caller knows them after an interruption. */
async function drainAll(
  context: CommandContext,
  stopped: StoppedTopologies,
  client: NimbusClient,
  drained: DrainLease[],
): Promise<void> {
  const { runtime, layout, topologyIds, consent } = stopped;
  const signal = context.interrupted;
  await using savepoints = openSavepointContext({ runtime, client, signal, onProgress: () => {} }, client.conf);
  const onEvent = (event: SubmitEvent) => printSubmitEvent(context, layout.spec.name, event, []);
  const consequences: Text[] = [];
  for (const name of new Set(topologyIds.map(parseTopologyName))) {
    const lease = await drainTopology({ runtime, client, savepoints, signal, onEvent }, name);
    if (lease === null) continue;
    drained.push(lease);
    const unsaved = await listUnsavedStates(savepoints, lease.topology.id, name);
    if (unsaved.length > 0) consequences.push(describeMemoryLoss(name, unsaved));
  }
  const why = {
    en: "the state can be saved only when no tuples are pending",
    zh: "只有没有在途的 tuple 时才能保存状态",
  };
  await requireConsent(consent, { consequences, why, details: { losses: "memory" } });
}

/** At most warns of a failure, which would otherwise hide the error that has left nimbus down. */
async function activate(context: CommandContext, stopped: StoppedTopologies, lease: DrainLease): Promise<void> {
  const { name } = lease.topology;
  try {
    await using client = new NimbusClient({ runtime: stopped.runtime, conf: await readClientConf(stopped) });
    await lease.release(client.calls);
  } catch {
    lease[Symbol.dispose]();
    if (lease.lapses) return;
    const command = context.formatCommand(`storm-lab activate ${name}`, stopped.layout.spec.name);
    const text = {
      en: `"${name}" is still deactivated. When the cluster works again, run: ${command}`,
      zh: `“${name}”仍处于停用状态。集群恢复后，请运行：${command}`,
    };
    warn(context, text[context.globals.language]);
  }
}

/**
 * Waits until the topologies' executors run again, in slots that still exist. Their tuples would otherwise be lost and
 * replayed. Gives up silently, because `status` explains a topology that is not scheduled.
 */
export async function waitForReassignment(context: CommandContext, stopped: StoppedTopologies): Promise<void> {
  const { runtime, layout, topologyIds } = stopped;
  await using client = new NimbusClient({ runtime, conf: await readClientConf(stopped) });
  const { nodes } = toInternalLayout(layout);
  const wait = { what: "the new assignment", intervalMs: 250, timeoutMs: 60_000, signal: context.interrupted };
  await waitFor(runtime, wait, async () => {
    const { supervisors, topologies } = await client.calls.getClusterInfo();
    const isRunning = ({ host, port, uptime_secs }: ExecutorSummary) =>
      uptime_secs > 0 &&
      supervisors.some((each) => each.host === host) &&
      nodes.find(({ address }) => address === host)?.slotPorts.includes(port) !== false;
    for (const { id } of topologies.filter((each) => topologyIds.includes(each.id)))
      if (!(await client.calls.getTopologyInfo({ id })).executors.every(isRunning)) return false;
    return true;
  });
}

async function readClientConf({ runtime, layout }: StoppedTopologies): Promise<StormConf> {
  return (await readStormConf(runtime, { file: layout.clientYaml, candidates: [], overrides: [] })).conf;
}
