/** Inspects a cluster's hosts over SSH, and checks the results. */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { requirePackagePart } from "../../src/runtime/index.ts";
import { type ProgramTarget, readProgramTarget } from "../../src/software/index.ts";
import {
  type ClusterLayout,
  findNetworkProblems,
  getTraits,
  type Host,
  type HostInspection,
  inspectHostSystem,
  inspectHosts,
  type ProvisionContext,
} from "../index.ts";
import { type Finding, mergeFindings, toHostFinding } from "./finding.ts";
import { checkHostSystem, checkHosts, type HostFindings } from "./host-checks.ts";

export interface ExaminedHosts extends HostFindings {
  readonly inspections: readonly HostInspection[];
}

/** Returns no findings if the cluster has no SSH hosts. */
export async function examineHosts(context: ProvisionContext, layout: ClusterLayout): Promise<ExaminedHosts> {
  if (!getTraits(layout.spec).usesHostList) return { inspections: [], findings: [], lost: [] };
  const inspections = await inspectHosts(context, layout);
  const { findings, lost } = checkHosts(inspections, await findProgramTarget(context));
  const network = await findNetworkProblems(context, layout, listLostNodes(inspections));
  return { inspections, findings: [...findings, ...network.map(toHostFinding)], lost };
}

/** Returns the names of the nodes whose hosts did not respond. */
export function listLostNodes(inspections: readonly HostInspection[]): string[] {
  return inspections.filter(({ found }) => isStormLabError(found)).map(({ node }) => node);
}

/**
 * Finds the hosts that cannot run the program, before planning. `name` gives a host's display name. Rejects if a host
 * does not respond.
 */
export async function findUnusableHosts(
  context: ProvisionContext,
  hosts: readonly { readonly name: string; readonly host: Host }[],
): Promise<Finding[]> {
  const program = await findProgramTarget(context);
  const found = await Promise.all(
    hosts.map(async ({ name, host }) => {
      const finding = checkHostSystem(await inspectHostSystem(context.runtime, host), program);
      return finding === null ? [] : [{ host: name, finding }];
    }),
  );
  return mergeFindings(found.flat());
}

async function findProgramTarget({ runtime, executable }: ProvisionContext): Promise<ProgramTarget | null> {
  await requirePackagePart("nodes");
  const isThere = executable !== null && (await runtime.fs.stat(executable)) !== null;
  return isThere ? readProgramTarget(runtime, executable) : null;
}
