/** Drains a topology for `kill` and `rebalance` on Apache Storm, whose nimbus doesn't do that itself. */
import { detectEngine, NimbusClient } from "../../../storm/client/index.ts";
import { type DrainLease, drainTopology, keepsProgress, openSavepointContext } from "../../../storm/drain/index.ts";
import type { SubmitEvent } from "../../../storm/submit/index.ts";
import type { CommandContext } from "../../command.ts";
import type { ClientContext } from "../shared/storm-conf.ts";
import { printSubmitEvent } from "../topology/submit/submit-output.ts";

/**
 * Calls `action` with the lease of the drained topology, or with null if it wasn't drained. The lease has a client
 * of its own, so it can be released after Ctrl-C.
 */
export async function withDrainOnApache(
  context: CommandContext,
  { runtime, conf }: ClientContext,
  { calls }: NimbusClient,
  name: string,
  action: (lease: DrainLease | null) => Promise<void>,
): Promise<void> {
  if ((await detectEngine(calls)) === "storm-lab") return action(null);
  const running = (await calls.getTopologySummaries()).find((each) => each.name === name && each.status !== "KILLED");
  if (running === undefined || !keepsProgress(await calls.getUserTopology({ id: running.id }))) return action(null);
  await using client = new NimbusClient({ runtime, conf });
  const common = { runtime, client, signal: context.interrupted };
  await using savepoints = openSavepointContext({ ...common, onProgress: () => {} }, conf);
  const onEvent = (event: SubmitEvent) => printSubmitEvent(context, "", event);
  using lease = await drainTopology({ ...common, savepoints, onEvent }, name);
  await action(lease);
}
