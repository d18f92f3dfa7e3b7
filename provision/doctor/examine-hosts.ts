/** Inspects a cluster's hosts over SSH, and checks the results. */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { requirePackagePart } from "../../src/runtime/index.ts";
import { type ProgramTarget, readProgramTarget } from "../../src/software/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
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
import { mergeHosts } from "./finding.ts";
import { checkHostSystem, checkHosts, reportUnreached } from "./host-checks.ts";

export interface ExaminedHosts {
  readonly inspections: readonly HostInspection[];
  readonly findings: readonly Problem[];
}

/** Returns no findings if the cluster has no SSH hosts. `bringsJava` means that `up` will install a JDK there. */
export async function examineHosts(
  context: ProvisionContext,
  layout: ClusterLayout,
  bringsJava = false,
): Promise<ExaminedHosts> {
  if (!getTraits(layout.spec).usesHostList) return { inspections: [], findings: [] };
  const inspections = await inspectHosts(context, layout);
  const checked = inspections.map(
    (each): HostInspection =>
      bringsJava && !isStormLabError(each.found) ? { ...each, found: { ...each.found, java: "unneeded" } } : each,
  );
  const unreached = inspections.flatMap(({ host, found }) =>
    isStormLabError(found) ? reportUnreached(host, found) : [],
  );
  return { inspections, findings: [...unreached, ...checkHosts(checked, await findProgramTarget(context))] };
}

/** Like `examineHosts`, for a cluster that need not be running. It also has the hosts connect to each other. */
export async function examineHostsAndNetwork(
  context: ProvisionContext,
  layout: ClusterLayout,
  bringsJava = false,
): Promise<ExaminedHosts> {
  const { inspections, findings } = await examineHosts(context, layout, bringsJava);
  const lostNodes = inspections.filter(({ found }) => isStormLabError(found)).map(({ node }) => node);
  return { inspections, findings: [...findings, ...(await findNetworkProblems(context, layout, lostNodes))] };
}

/**
 * Finds the hosts that cannot run the program, before planning. `name` gives a host's display name. Rejects if a host
 * does not respond.
 */
export async function findUnusableHosts(
  context: ProvisionContext,
  hosts: readonly { readonly name: string; readonly host: Host }[],
): Promise<Problem[]> {
  const program = await findProgramTarget(context);
  const found = await Promise.all(
    hosts.map(async ({ name, host }) => {
      const problems = checkHostSystem(await inspectHostSystem(context.runtime, host), program);
      return problems.map((problem) => ({ ...problem, on: name }));
    }),
  );
  return mergeHosts(found.flat());
}

async function findProgramTarget({ runtime, executable }: ProvisionContext): Promise<ProgramTarget | null> {
  await requirePackagePart("nodes");
  const isThere = executable !== null && (await runtime.fs.stat(executable)) !== null;
  return isThere ? readProgramTarget(runtime, executable) : null;
}
