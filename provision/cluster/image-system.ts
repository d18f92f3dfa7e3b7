/** Says what the image of a cluster in containers is made from, and for which processor. */
import { thisSystem } from "../../src/runtime/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";
import { getTraits } from "./target-traits.ts";

/** Packages are pinned only for this processor. On Windows and macOS with another one, the engine emulates it. */
export const imageArch = "x64";

/** True means that the nodes get the tools, Java and servers of this machine: a Linux with another processor. */
export function copiesLocalPrograms(spec: ClusterSpec, system = thisSystem): boolean {
  return hasOwnImage(spec) && system.startsWith("linux-") && system !== `linux-${imageArch}`;
}

/** Returns the processor for which a clone builds the nodes' executable. Undefined means that of this machine. */
export function getNodeArch(spec: ClusterSpec, system = thisSystem): string | undefined {
  return hasOwnImage(spec) && !copiesLocalPrograms(spec, system) ? imageArch : undefined;
}

function hasOwnImage(spec: ClusterSpec): boolean {
  return getTraits(spec).createsMachines && spec.containers.image === undefined;
}
