/** Looks for full disks, and for daemons that the kernel has killed, on a cluster's machines. */
import { platform } from "../../src/runtime/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getHostName, listClusterParts } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import type { MachineFacts } from "../host-problems/machine-facts.ts";
import { checkResources } from "../host-problems/resource-rules.ts";
import { parseResourceFacts, resourceScript } from "../host-problems/resource-script.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { runScript, type ScriptTarget } from "../site/run-script.ts";

/**
 * Leaves out `skippedNodes`, and machines that do not respond. So an empty result may hide a problem. The daemons whose
 * ids are in `alive` cannot have been killed.
 */
export async function findResourceProblems(
  context: ProvisionContext,
  layout: ClusterLayout,
  skippedNodes: readonly string[] = [],
  alive: readonly string[] = [],
): Promise<Problem[]> {
  if (getTraits(layout.spec).sharesMachine) return checkResources(await readOwnResources(context, layout, alive));
  const found = listClusterParts(layout)
    .filter(({ name }) => !skippedNodes.includes(name))
    .map(async (part) => {
      const facts = await runResourceScript(
        context,
        () => context.hosts.getHost(part.spec, part.number),
        part.layout,
        alive,
      );
      return checkResources(facts).map((problem) => ({ ...problem, on: getHostName(part) }));
    });
  return (await Promise.all(found)).flat();
}

/** Starts no process while all daemons are alive, because every `status` and the ui daemon call it. */
export async function readOwnResources(
  context: Pick<ProvisionContext, "runtime" | "readFreeBytes">,
  layout: ClusterLayout,
  alive: readonly string[],
): Promise<MachineFacts> {
  if (platform === "linux" && layout.daemons.some(({ id }) => !alive.includes(id)))
    return runResourceScript(context, "local", layout, alive);
  return { home: layout.folder, freeBytes: (await context.readFreeBytes?.(layout.folder)) ?? null };
}

async function runResourceScript(
  { runtime }: Pick<ProvisionContext, "runtime">,
  target: ScriptTarget,
  { folder, daemons }: ClusterLayout,
  alive: readonly string[],
): Promise<MachineFacts> {
  const args = [folder, ...daemons.flatMap(({ id, pidFile }) => (alive.includes(id) ? [] : `${id} ${pidFile}`))];
  return parseResourceFacts((await runScript(runtime, target, resourceScript, args)) ?? "", folder);
}
