/** Compares the memory that a workload needs with what each Linux machine of a cluster has left. */
import { platform } from "../../src/runtime/index.ts";
import { availableMemoryScript } from "../../src/software/index.ts";
import { commandsMb, estimateGrowthMb, type Workload } from "../cluster/footprint.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { getHostName, listClusterParts } from "../cluster/node-part.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { machineIdScript } from "../hosts/program.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { runScript, type ScriptTarget } from "../site/run-script.ts";

export type MemoryShortage = { readonly host: string; readonly neededMb: number; readonly availableMb: number };

const script = `${machineIdScript}\n${availableMemoryScript}`;

/**
 * The user's commands count on the machine where this process runs. Machines that do not respond are skipped, so an
 * empty result does not prove that the memory is enough.
 */
export async function findMemoryShortages(
  { runtime, hosts }: ProvisionContext,
  layout: ClusterLayout,
  workload: Workload,
): Promise<MemoryShortage[]> {
  const probe = async (target: ScriptTarget, name?: string) => {
    const match = /^((\S+) \S+)\n(\d+)$/m.exec((await runScript(runtime, target, script, [])) ?? "");
    return match && { id: match[1], host: name ?? `${match[2]}`, availableMb: Math.floor(Number(match[3]) / 1024) };
  };
  const here = platform === "linux" ? await probe("local") : null;
  const machines = getTraits(layout.spec).sharesMachine
    ? [here]
    : await Promise.all(
        listClusterParts(layout).map((part) => probe(() => hosts.getHost(part.spec, part.number), getHostName(part))),
      );
  return estimateGrowthMb(layout.spec, workload).flatMap((growthMb, index) => {
    const machine = machines[index];
    if (!machine) return [];
    const { id, host, availableMb } = machine;
    const neededMb = growthMb + (id === here?.id ? commandsMb[workload.isJava ? "java" : "typescript"] : 0);
    return neededMb > availableMb ? [{ host, neededMb, availableMb }] : [];
  });
}
