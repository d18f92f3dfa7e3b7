/** Asks the machines of a cluster over SSH, and checks the answers. */
import {
  type ClusterLayout,
  getTraits,
  type HostLook,
  lookAtHosts,
  type NetworkFault,
  networkFaults,
  type Place,
  processorOf,
} from "../../provision/index.ts";
import { gateBetween, isStormLabError } from "../base/index.ts";
import { checkHosts, type HostFindings } from "./host-checks.ts";

export interface ExaminedHosts extends HostFindings {
  readonly looks: readonly HostLook[];
}

/** Finds nothing when the cluster has no such machines. */
export async function examineHosts(place: Place, layout: ClusterLayout): Promise<ExaminedHosts> {
  if (!getTraits(layout.spec).usesHostList) return { looks: [], findings: [], lost: [] };
  const { runtime, executable } = place;
  const isThere = executable !== null && (await runtime.fs.stat(executable)) !== null;
  const faults = await networkFaults(place, layout);
  const looks = (await lookAtHosts(place, layout)).map((look) => withoutFaults(look, faults));
  return { looks, ...checkHosts(looks, isThere ? await processorOf(runtime, executable) : null) };
}

/** If storm-lab's own network fault separates two hosts, it is reported as that fault, and not as a broken network. */
function withoutFaults(look: HostLook, faults: readonly NetworkFault[]): HostLook {
  const { node, found } = look;
  if (isStormLabError(found)) return look;
  const isCut = (other: string) => gateBetween({ v: 1, nodes: [], faults }, node, other).cut;
  return { ...look, found: { ...found, awayNodes: found.awayNodes.filter((away) => !isCut(away.node)) } };
}
