/** Loads a topology for the first time, and describes its components for the check. */
import type { Runtime } from "../../../runtime/index.ts";
import { runInModuleScope } from "../../../storm/executor/index.ts";
import { recordDeclarations } from "../../../storm/topology/index.ts";
import { loadTopology } from "../../../storm/user-code/index.ts";
import { findCallSite } from "./call-sites.ts";
import { findDrpcRoles } from "./drpc-calls.ts";
import type { PlannableTopology } from "./scenario-plan.ts";
import type { TopologyFile } from "./user-code-host.ts";

/** Loads the topology, and describes its components. Throws the errors of `loadTopology`, and SL-CHECK-CALLS. */
export async function loadDescribed(
  runtime: Runtime,
  { file, args, calls, conf: overrides }: TopologyFile,
): Promise<PlannableTopology> {
  const [loaded, declarations] = await recordDeclarations(findCallSite, () =>
    runInModuleScope(() => loadTopology(runtime, file, args)),
  );
  const { name, conf, topology } = loaded;
  return {
    name,
    conf: { ...conf, ...overrides },
    topology: { description: topology.description },
    drpcRoles: findDrpcRoles(loaded, calls),
    declarations,
  };
}
