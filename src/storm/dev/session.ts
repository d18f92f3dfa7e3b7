/** Marks the topologies that one `storm-lab dev --cluster` has submitted, since it replaces and kills only its own. */
import type { NimbusClient } from "../client/index.ts";
import { devSessionKey } from "../conf/index.ts";
import { killWithoutWait, matchesFilter, type ReplaceFilter } from "../submit/index.ts";

export function createSessionFilter(sessionId: string): ReplaceFilter {
  return (conf) => conf[devSessionKey] === sessionId;
}

/** Kills the session's topologies without a wait, except those named in `kept`. Returns their names. */
export async function killSessionTopologies(
  client: NimbusClient,
  sessionId: string,
  kept: readonly string[] = [],
): Promise<string[]> {
  const killed: string[] = [];
  for (const { id, name, status } of await client.calls.getTopologySummaries()) {
    if (status === "KILLED" || kept.includes(name)) continue;
    if (!(await matchesFilter(client, id, createSessionFilter(sessionId)))) continue;
    await killWithoutWait(client, name);
    killed.push(name);
  }
  return killed;
}
