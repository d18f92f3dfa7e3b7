/** Finishes the change from Apache Storm 2 to 3, once no worker of Storm 2 runs on any node. */
import type { Text } from "../../src/platform/i18n/index.ts";
import { parseStormMajorFromName } from "../../src/software/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { callAnyNimbus } from "../processes/call-nimbus.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { prepareClient, withClusterState } from "./stored-state.ts";

/** Newly started ZooKeeper servers must elect a leader first, and Apache's servers start slowly. */
const timeoutMs = 60_000;

/** Removes Storm 2's heartbeats on a Storm 3 cluster. It runs after every `up`, so a failed attempt is retried. */
export async function removeOldHeartbeats(
  context: ProvisionContext,
  layout: ClusterLayout,
  onWarning: (warning: Text) => void,
): Promise<void> {
  const leader = await callAnyNimbus(context.runtime, layout, (calls) => calls.getLeader());
  if ((parseStormMajorFromName(leader?.version ?? "") ?? 0) < 3) return;
  const conf = await prepareClient(context, layout, onWarning);
  await withClusterState(context, conf, timeoutMs, (state) => state.deleteOldHeartbeats());
}
