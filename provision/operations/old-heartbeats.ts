/** Finishes the change from Apache Storm 2 to 3, once no worker of Storm 2 runs on any node. */
import type { Text } from "../../src/platform/i18n/index.ts";
import { parseStormMajorFromName } from "../../src/tools/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { callAnyNimbus } from "../processes/call-nimbus.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { prepareClient, withClusterState } from "./stored-state.ts";

/** Servers that have just started must elect a leader first, and Java's take longer. */
const timeoutMs = 60_000;

/** Does nothing on Storm 2. It runs after every `up`, so the next one makes up for one that has failed. */
export async function removeOldHeartbeats(
  context: ProvisionContext,
  layout: ClusterLayout,
  onWarning: (warning: Text) => void,
): Promise<void> {
  const leader = await callAnyNimbus(context.runtime, layout, (calls) => calls.getLeader());
  if ((parseStormMajorFromName(leader?.version ?? "") ?? 0) < 3) return;
  const conf = await prepareClient(context, layout, onWarning);
  await withClusterState(context, conf, timeoutMs, (state) => state.forgetOldBeats());
}
