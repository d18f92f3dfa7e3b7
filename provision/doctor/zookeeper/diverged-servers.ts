/**
 * Finds ZooKeeper servers whose data differ at the same zxid. That happens when only some machines of an ensemble are
 * reverted to a snapshot, because they use their zxids again and a leader compares nothing else.
 */

import type { Endpoint, Runtime } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { askTreeSummary, formatHost } from "../../../src/zookeeper/index.ts";
import { error } from "../finding.ts";

/** A server does not read its zxid and its node count atomically, so a difference must show this often in a row. */
const readingsMin = 3;

/** `servers` belong to one ensemble. Never rejects. */
export async function checkDivergedServers(runtime: Runtime, servers: readonly Endpoint[]): Promise<Problem[]> {
  let diverged = servers;
  for (let reading = 0; reading < readingsMin && diverged.length > 0; reading++)
    diverged = await listDiverged(runtime, servers, diverged);
  return diverged.map((server) => error("SL-DOCTOR-ZK-DIVERGED", { server: formatHost(server) }, "srvr"));
}

/** Returns the `suspects` that differ from the leader. */
async function listDiverged(runtime: Runtime, servers: readonly Endpoint[], suspects: readonly Endpoint[]) {
  const summaries = await Promise.all(servers.map((server) => askTreeSummary(runtime, server)));
  const [leader, second] = summaries.filter((summary) => summary?.isLeader);
  // Two leaders belong to different ensembles, which is reported elsewhere.
  if (!leader || second) return [];
  return suspects.filter((server) => {
    const own = summaries[servers.indexOf(server)];
    // Other versions may have other built-in znodes.
    return own?.version === leader.version && own.zxid === leader.zxid && own.nodes !== leader.nodes;
  });
}
