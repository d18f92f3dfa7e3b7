/** Chooses the base and the processor architecture of a cluster's container image. */
import { thisSystem } from "../../src/runtime/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";
import { getTraits } from "./target-traits.ts";

/** Packages are pinned only for this processor. On Windows and macOS with another one, the engine emulates it. */
export const imageArch = "x64";

/** Returns true if the image copies this machine's tools, Java and servers, as it does on a Linux that is not x64. */
export function copiesLocalPrograms(spec: ClusterSpec, system = thisSystem): boolean {
  return hasOwnImage(spec) && system.startsWith("linux-") && system !== `linux-${imageArch}`;
}

/** Returns the architecture to build the nodes' executable for. Undefined means this machine's architecture. */
export function getNodeArch(spec: ClusterSpec, system = thisSystem): string | undefined {
  return hasOwnImage(spec) && !copiesLocalPrograms(spec, system) ? imageArch : undefined;
}

function hasOwnImage(spec: ClusterSpec): boolean {
  return getTraits(spec).createsMachines && spec.containers.image === undefined;
}
