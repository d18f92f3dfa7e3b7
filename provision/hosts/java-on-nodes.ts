/** Installs a JDK on the nodes of an existing cluster, without restarting anything. */
import { isStormLabError } from "../../src/platform/base/index.ts";
import type { Inventory } from "../../src/services/programs/index.ts";
import { hasNeededJava } from "../../src/software/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { type ClusterPart, listClusterParts } from "../cluster/node-part.ts";
import { type HostPart, listSteps, type Plan } from "../plan/actions.ts";
import { listPackageSets, planDownloads } from "../plan/downloads.ts";
import { applyPlan } from "../processes/apply.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { ApplyUpOptions } from "../site/site.ts";
import { applyOnHosts, StepReporter } from "./apply-on-hosts.ts";
import { runsWorkers } from "./cluster-parts.ts";
import { fetchInventory, planJdk } from "./packages-on-hosts.ts";
import { SoftwarePacks } from "./software-on-hosts.ts";

export interface JavaPlan extends Plan {
  /** The nodes that have a suitable Java after the plan, by their addresses within the cluster. */
  readonly readyNodes: readonly string[];
  /** True if at least one node already has a suitable Java. */
  readonly hasJava: boolean;
  /** Rejects with SL-DOWNLOAD, SL-PACKAGE-INSTALL and the errors of hosts. */
  apply(options: Omit<ApplyUpOptions, "retain">): Promise<void>;
}

/** Queries the nodes that run workers or Apache's programs, and skips unreachable nodes. */
export async function fetchJavaNodes(
  context: ProvisionContext,
  layout: ClusterLayout,
): Promise<(ClusterPart & { readonly inventory: Inventory })[]> {
  const asked = listClusterParts(layout)
    .filter((part) => runsWorkers(part) || part.layout.software.some(({ program }) => program !== "apache-kafka"))
    .map(async (part) => {
      try {
        return [{ ...part, inventory: await fetchInventory(context, part) }];
      } catch (error) {
        if (!isStormLabError(error) || error.code === "SL-HOST-INTERRUPTED") throw error;
        return [];
      }
    });
  return (await Promise.all(asked)).flat();
}

/** Plans a JDK for each node of `fetchJavaNodes` that lacks one, and changes nothing. */
export async function planJavaOnNodes(context: ProvisionContext, layout: ClusterLayout): Promise<JavaPlan> {
  const nodes = await fetchJavaNodes(context, layout);
  const planned = nodes.map(async (node) => ({ ...node, actions: await planJdk(context, node, node.inventory) }));
  const parts: HostPart[] = (await Promise.all(planned)).filter(({ actions }) => actions.length > 0);
  const equipped = nodes.filter(({ inventory }) => hasNeededJava(inventory.java));
  const downloads = await planDownloads(context, listPackageSets(parts));
  const uploads = { kind: "hosts", operation: "up", parts } as const;
  const summary = {
    en: "install a JDK on the nodes for Java topologies",
    zh: "给节点安装 JDK，以便运行 Java topology",
  };
  const plan = { summary, actions: parts.length === 0 ? [] : [...downloads, uploads] };
  return {
    ...plan,
    readyNodes: [...equipped, ...parts].flatMap((part) => part.layout.nodes.map(({ address }) => address)),
    hasJava: equipped.length > 0,
    apply: async ({ onStep, interrupted: signal }) => {
      const steps = new StepReporter(listSteps(plan).length, onStep);
      await applyPlan(
        context.runtime,
        { summary, actions: downloads },
        { onStep: (step) => steps.report(step), signal },
      );
      await using software = new SoftwarePacks(context);
      await applyOnHosts(context, uploads, { steps, software, signal });
    },
  };
}
