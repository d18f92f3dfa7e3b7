/** Looks for full disks, and for daemons that the kernel has killed, on a cluster's Linux machines. */
import { platform } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getHostName, listClusterParts } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { HostProblem } from "../host-problems/problem.ts";
import { parseResourceProblems, resourceScript } from "../host-problems/resource-script.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { runScript, type ScriptTarget } from "../site/run-script.ts";

/** Leaves out `skippedNodes`, and machines that do not respond. So an empty result may hide a problem. */
export async function findResourceProblems(
  { runtime, hosts }: ProvisionContext,
  layout: ClusterLayout,
  skippedNodes: readonly string[] = [],
): Promise<HostProblem[]> {
  const probe = async (target: ScriptTarget, on: string | null, { folder, daemons }: ClusterLayout) => {
    const args = [folder, ...daemons.map(({ id, pidFile }) => `${id} ${pidFile}`)];
    return parseResourceProblems((await runScript(runtime, target, resourceScript, args)) ?? "", on, folder);
  };
  if (getTraits(layout.spec).sharesMachine) return platform === "linux" ? probe("local", null, layout) : [];
  const found = listClusterParts(layout)
    .filter(({ name }) => !skippedNodes.includes(name))
    .map((part) => probe(() => hosts.getHost(part.spec, part.number), getHostName(part), part.layout));
  return (await Promise.all(found)).flat();
}
