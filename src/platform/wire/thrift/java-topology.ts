/** Determines which topologies need Java. */
import type { StormTopology } from "./storm/topology.ts";

/**
 * Returns true if any component is a Java object. Apache Storm's worker then runs the whole topology, including its
 * multilang components.
 */
export function isJavaTopology({ spouts, bolts }: StormTopology): boolean {
  const objects = [
    ...[...spouts.values()].map(({ spout_object }) => spout_object),
    ...[...bolts.values()].map(({ bolt_object }) => bolt_object),
  ];
  return objects.some((object) => object.shell === undefined);
}

/** Returns the blob keys of a Java topology's library jars, in class path order. */
export function listDependencyKeys({ dependency_jars = [], dependency_artifacts = [] }: StormTopology): string[] {
  return [...dependency_jars, ...dependency_artifacts];
}
