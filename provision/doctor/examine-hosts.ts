/** Asks the machines of a cluster over SSH, and checks the answers. */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { computeGateState } from "../../src/runtime/index.ts";
import { readProcessorType } from "../../src/tools/index.ts";
import {
  type ClusterLayout,
  getTraits,
  type HostInspection,
  inspectHosts,
  type NetworkFault,
  type ProvisionContext,
  readNetworkFaults,
} from "../index.ts";
import { checkHosts, type HostFindings } from "./host-checks.ts";

export interface ExaminedHosts extends HostFindings {
  readonly inspections: readonly HostInspection[];
}

/** Finds nothing when the cluster has no such machines. */
export async function examineHosts(context: ProvisionContext, layout: ClusterLayout): Promise<ExaminedHosts> {
  if (!getTraits(layout.spec).usesHostList) return { inspections: [], findings: [], lost: [] };
  const { runtime, executable } = context;
  const isThere = executable !== null && (await runtime.fs.stat(executable)) !== null;
  const faults = await readNetworkFaults(context, layout);
  const inspections = (await inspectHosts(context, layout)).map((inspection) => withoutFaults(inspection, faults));
  return { inspections, ...checkHosts(inspections, isThere ? await readProcessorType(runtime, executable) : null) };
}

/** If storm-lab's own network fault separates two hosts, it is reported as that fault, and not as a broken network. */
function withoutFaults(inspection: HostInspection, faults: readonly NetworkFault[]): HostInspection {
  const { node, found } = inspection;
  if (isStormLabError(found)) return inspection;
  const isCut = (other: string) => computeGateState({ v: 1, nodes: [], faults }, node, other).cut;
  return { ...inspection, found: { ...found, awayNodes: found.awayNodes.filter((away) => !isCut(away.node)) } };
}
