/** Asks nimbus about the cluster: which nimbus leads, which supervisors there are, and what runs. */

import type { ClusterSummary, TopologyInfo } from "../../src/platform/wire/thrift/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { callNimbusAt, type NimbusRequest } from "../../src/storm/health/index.ts";
import { type ClusterLayout, listNodesWithRole } from "../cluster/layout.ts";

/** Returns null when no nimbus can be reached, or none leads. */
export function fetchClusterSummary(runtime: Runtime, layout: ClusterLayout): Promise<ClusterSummary | null> {
  return callAnyNimbus(runtime, layout, (calls) => calls.getClusterInfo());
}

/** With the newest error of each component; null as above, or when there is no such topology. */
export function fetchTopologyInfo(runtime: Runtime, layout: ClusterLayout, id: string): Promise<TopologyInfo | null> {
  const options = { num_err_choice: "ONE" as const };
  return callAnyNimbus(runtime, layout, (calls) => calls.getTopologyInfoWithOpts({ id, options }));
}

/** Returns the answer of the first nimbus that gives one. Null means that none does. */
export async function callAnyNimbus<T>(
  runtime: Runtime,
  layout: ClusterLayout,
  ask: NimbusRequest<T>,
): Promise<T | null> {
  for (const { address: host, nimbusPort: port } of listNodesWithRole(layout, "nimbus")) {
    try {
      return await callNimbusAt(runtime, { host, port }, ask);
    } catch {
      // This nimbus is missing or does not lead, but the next one may.
    }
  }
  return null;
}
