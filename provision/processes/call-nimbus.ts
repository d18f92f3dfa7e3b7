/** Asks nimbus about the cluster: which nimbus leads, which supervisors there are, and what runs. */

import { type Calls, connectThrift } from "../../src/network/rpc/index.ts";
import { type ClusterSummary, Nimbus, type TopologyInfo } from "../../src/platform/wire/thrift/index.ts";
import { type Runtime, stretchTimeout } from "../../src/runtime/index.ts";
import { type ClusterLayout, listNodesWithRole, type Node } from "../cluster/layout.ts";

/** A starting nimbus is asked again soon, so no answer may delay that. */
const responseTimeoutMs = 2000;

/** Returns null when no nimbus can be reached, or none leads. */
export function fetchClusterSummary(runtime: Runtime, layout: ClusterLayout): Promise<ClusterSummary | null> {
  return callAnyNimbus(runtime, layout, (calls) => calls.getClusterInfo());
}

/** With the newest error of each component; null as above, or when there is no such topology. */
export function fetchTopologyInfo(runtime: Runtime, layout: ClusterLayout, id: string): Promise<TopologyInfo | null> {
  const options = { num_err_choice: "ONE" as const };
  return callAnyNimbus(runtime, layout, (calls) => calls.getTopologyInfoWithOpts({ id, options }));
}

type Ask<T> = (calls: Calls<typeof Nimbus.methods>) => Promise<T>;

/** Returns the answer of the first nimbus that gives one. Null means that none does. */
export async function callAnyNimbus<T>(runtime: Runtime, layout: ClusterLayout, ask: Ask<T>): Promise<T | null> {
  for (const node of listNodesWithRole(layout, "nimbus")) {
    try {
      return await callNimbus(runtime, node, ask);
    } catch {
      // This nimbus is missing or does not lead, but the next one may.
    }
  }
  return null;
}

/** Returns the answer of each nimbus. Null means that that one gives none. */
export function callEachNimbus<T>(runtime: Runtime, layout: ClusterLayout, ask: Ask<T>): Promise<(T | null)[]> {
  const nodes = listNodesWithRole(layout, "nimbus");
  return Promise.all(nodes.map((node) => callNimbus(runtime, node, ask).catch(() => null)));
}

async function callNimbus<T>(runtime: Runtime, { address, nimbusPort }: Node, ask: Ask<T>): Promise<T> {
  await using nimbus = await connectThrift({
    runtime,
    host: address,
    port: nimbusPort,
    service: Nimbus,
    connectTimeoutMs: stretchTimeout(runtime.timers, responseTimeoutMs),
    timeoutMs: stretchTimeout(runtime.timers, responseTimeoutMs),
  });
  return await ask(nimbus.calls);
}
