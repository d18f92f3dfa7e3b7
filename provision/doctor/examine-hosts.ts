/** Asks the machines of a cluster over SSH, and checks the answers. */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { computeGateState } from "../../src/runtime/index.ts";
import { type ProgramTarget, readProgramTarget } from "../../src/tools/index.ts";
import {
  type ClusterLayout,
  getTraits,
  type Host,
  type HostInspection,
  inspectHostSystem,
  inspectHosts,
  type NetworkFault,
  type ProvisionContext,
  readNetworkFaults,
} from "../index.ts";
import { type Finding, mergeFindings } from "./finding.ts";
import { checkHostSystem, checkHosts, type HostFindings } from "./host-checks.ts";

export interface ExaminedHosts extends HostFindings {
  readonly inspections: readonly HostInspection[];
}

/** Finds nothing when the cluster has no such machines. */
export async function examineHosts(context: ProvisionContext, layout: ClusterLayout): Promise<ExaminedHosts> {
  if (!getTraits(layout.spec).usesHostList) return { inspections: [], findings: [], lost: [] };
  const faults = await readNetworkFaults(context, layout);
  const inspections = (await inspectHosts(context, layout)).map((inspection) => withoutFaults(inspection, faults));
  return { inspections, ...checkHosts(inspections, await findProgramTarget(context)) };
}

/**
 * Finds the hosts on which the program cannot run, before there is a plan. `name` is what the user calls a host.
 * Rejects with the error of a host that does not answer.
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
  const isThere = executable !== null && (await runtime.fs.stat(executable)) !== null;
  return isThere ? readProgramTarget(runtime, executable) : null;
}

/** If storm-lab's own network fault separates two hosts, it is reported as that fault, and not as a broken network. */
function withoutFaults(inspection: HostInspection, faults: readonly NetworkFault[]): HostInspection {
  const { node, found } = inspection;
  if (isStormLabError(found)) return inspection;
  const isCut = (other: string) => computeGateState({ v: 1, nodes: [], faults }, node, other).cut;
  return { ...inspection, found: { ...found, awayNodes: found.awayNodes.filter((away) => !isCut(away.node)) } };
}
