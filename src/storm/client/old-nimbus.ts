/** Talks to a nimbus that is older than Storm 2.3, by building the calls that it lacks from those that it has. */
import type { CallOptions, Calls } from "../../network/rpc/index.ts";
import { isStormLabError } from "../../platform/base/index.ts";
import {
  applicationError,
  isApplicationError,
  type Nimbus,
  type NimbusSummary,
  NotAliveException,
  type TopologySummary,
} from "../../platform/wire/thrift/index.ts";
import { requireStormFeature } from "./version-errors.ts";
import { storm0Version, stormSupports } from "./versions.ts";

type NimbusCalls = Calls<typeof Nimbus.methods>;

/**
 * Asks a nimbus of any version for the leader, whose summary has the cluster's version. Rejects with MISSING_RESULT if
 * there is no leader, and with SL-STORM-VERSION for Storm 0.
 */
export async function fetchLeader(calls: NimbusCalls, how?: CallOptions): Promise<NimbusSummary> {
  try {
    return await calls.getLeader({}, how);
  } catch (error) {
    // Storm 1.0 and older have no such call.
    if (!isApplicationError(error, "UNKNOWN_METHOD")) throw error;
  }
  const { nimbuses } = await calls.getClusterInfo({}, how).catch((error: unknown) => {
    // The summary of Storm 0 lacks the list of nimbuses.
    const purpose = { en: "communicate with its nimbus", zh: "与它的 nimbus 通信" };
    if (isStormLabError(error, "SL-THRIFT-BYTES")) requireStormFeature(storm0Version, { feature: "client", purpose });
    throw error;
  });
  const leader = nimbuses.find(({ isLeader }) => isLeader);
  if (leader === undefined) throw applicationError("MISSING_RESULT", "no nimbus is the leader");
  return leader;
}

/** Returns `calls`, with replacements for the calls that this version of Storm lacks. */
export function completeCalls(calls: NimbusCalls, version: string): NimbusCalls {
  if (stormSupports(version, "callsByName")) return calls;
  const list = async (how?: CallOptions) => (await calls.getClusterInfo({}, how)).topologies;
  const find = async (key: "id" | "name", value: string, how?: CallOptions): Promise<TopologySummary> => {
    const found = (await list(how)).find((topology) => topology[key] === value);
    if (found === undefined) throw NotAliveException.error({ msg: `${value} is not alive` });
    return found;
  };
  return {
    ...calls,
    getLeader: (_, how) => fetchLeader(calls, how),
    getTopologySummaries: (_, how) => list(how),
    getTopologySummary: ({ id }, how) => find("id", id, how),
    getTopologySummaryByName: ({ name }, how) => find("name", name, how),
    getTopologyInfoByName: async ({ name }, how) =>
      calls.getTopologyInfo({ id: (await find("name", name, how)).id }, how),
    getTopologyInfoByNameWithOpts: async ({ name, options }, how) =>
      calls.getTopologyInfoWithOpts({ id: (await find("name", name, how)).id, options }, how),
  };
}
