/** Tells which topologies need Java. */
import type { StormTopology } from "./storm/topology.ts";

/**
 * True when a component is a Java object. Then Apache Storm's own worker runs the whole topology,
 * with its components in other languages. Nimbus, supervisors and commands all ask this function.
 */
export function isJavaTopology({ spouts, bolts }: StormTopology): boolean {
  const objects = [
    ...[...spouts.values()].map(({ spout_object }) => spout_object),
    ...[...bolts.values()].map(({ bolt_object }) => bolt_object),
  ];
  return objects.some((object) => object.shell === undefined);
}
