/** Queries nimbus for the cluster's leader, supervisors and topologies. */

import type { ClusterSummary, TopologyInfo } from "../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { callNimbusAt, type NimbusRequest } from "../../src/storm/health/index.ts";
import { type ClusterLayout, listNodesWithRole } from "../cluster/layout.ts";

/** Returns null when no nimbus can be reached, or none leads. */
export function fetchClusterSummary(runtime: Runtime, layout: ClusterLayout): Promise<ClusterSummary | null> {
  return callAnyNimbus(runtime, layout, (calls) => calls.getClusterInfo());
}

/** Fetches a topology with each component's newest error. Returns null if there is no leader or no such topology. */
export function fetchTopologyInfo(runtime: Runtime, layout: ClusterLayout, id: string): Promise<TopologyInfo | null> {
  const options = { num_err_choice: "ONE" as const };
  return callAnyNimbus(runtime, layout, (calls) => calls.getTopologyInfoWithOpts({ id, options }));
}

/** Tries each nimbus in turn and returns the first response, or null if none responds. */
export async function callAnyNimbus<T>(
  runtime: Runtime,
  layout: ClusterLayout,
  ask: NimbusRequest<T>,
): Promise<T | null> {
  for (const { address: host, nimbusPort: port } of listNodesWithRole(layout, "nimbus")) {
    try {
      return await callNimbusAt(runtime, { host, port }, ask);
    } catch {
      // This nimbus is down or is not the leader, so try the next.
    }
  }
  return null;
}
