/** Chooses the base and the processor architecture of a cluster's container image. */
import { thisSystem } from "../../src/runtime/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";
import { getTraits } from "./target-traits.ts";

/** The only architecture that has pinned packages. On ARM Windows and macOS, the container engine emulates it. */
export const imageArch = "x64";

/**
 * Returns true if the image is built from this machine's tools, Java and servers. This is the case on non-x64 Linux,
 * which has no pinned packages.
 */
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
