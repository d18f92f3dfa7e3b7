/**
 * Marks the topologies that one `storm-lab dev --cluster` has submitted, because it replaces and kills only its own.
 */
import type { NimbusClient } from "../client/index.ts";
import { devSessionKey } from "../conf/index.ts";
import { killMatching, type ReplaceFilter } from "../submit/index.ts";

export function createSessionFilter(sessionId: string): ReplaceFilter {
  return (conf) => conf[devSessionKey] === sessionId;
}

/** Kills the session's topologies immediately, except those named in `kept`. Returns their names. */
export function killSessionTopologies(
  client: NimbusClient,
  sessionId: string,
  kept: readonly string[] = [],
): Promise<string[]> {
  return killMatching(client, createSessionFilter(sessionId), kept);
}
