/** Drains the topologies whose workers `stop` or `restart` is about to end, and activates them again afterwards. */
import { type ClusterLayout, isNimbusResponding, type ProcessRow } from "../../../../provision/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { NimbusClient } from "../../../storm/client/index.ts";
import { readStormConf } from "../../../storm/conf/index.ts";
import { drainTopology, openSavepointContext, type SubmitEvent } from "../../../storm/submit/index.ts";
import { parseTopologyName } from "../../../storm/topology/topology-id.ts";
import type { CommandContext } from "../../command.ts";
import { printSubmitEvent } from "../topology/submit/submit-output.ts";

export interface DrainedProcesses {
  readonly context: CommandContext;
  readonly runtime: Runtime;
  readonly cluster: string;
  readonly layout: ClusterLayout;
  readonly rows: readonly ProcessRow[];
}

/**
 * Calls `action`, telling it whether any topology was drained. If so, it must leave nimbus and ZooKeeper running.
 * Nothing is drained while nimbus is down.
 */
export async function withDrainedWorkers<T>(
  { context, runtime, cluster, layout, rows }: DrainedProcesses,
  action: (isDrained: boolean) => Promise<T>,
): Promise<T> {
  const ids = rows.flatMap(({ topology, state }) => (topology !== null && state === "running" ? [topology] : []));
  if (ids.length === 0 || !(await isNimbusResponding(runtime, layout))) return action(false);
  const { conf } = await readStormConf(runtime, { file: layout.clientYaml, candidates: [], overrides: [] });
  const signal = context.interrupted;
  await using client = new NimbusClient({ runtime, conf });
  await using savepoints = openSavepointContext({ runtime, client, signal, onProgress: () => {} }, conf);
  const onEvent = (event: SubmitEvent) => printSubmitEvent(context, cluster, event, []);
  const drained: string[] = [];
  try {
    for (const name of new Set(ids.map(parseTopologyName)))
      if (await drainTopology({ runtime, client, savepoints, signal, onEvent }, name)) drained.push(name);
    return await action(drained.length > 0);
  } finally {
    for (const name of drained) await client.calls.activate({ name });
  }
}
