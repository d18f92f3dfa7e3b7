/** Queries on a topology's component graph. */
import { sortByFlow } from "../../storm/local/index.ts";
import { isSystemId } from "../../storm/topology/index.ts";
import type { CheckReport } from "./report.ts";
import type { ComponentNode, TopologyGraph } from "./runner.ts";

/** True for the streams and components of Storm, of checkpoints, and of the coordination of Trident and DRPC. */
export function isInternalId(id: string): boolean {
  return isSystemId(id) || id.startsWith("$") || id.endsWith("/coord-stream");
}

/** Returns the components that carry user data, in topological order and without their internal inputs. */
export function listUserComponents({ components }: TopologyGraph): ComponentNode[] {
  const nodes = components
    .filter(({ id }) => !isInternalId(id))
    .map((node) => {
      const inputs = node.inputs.filter(
        ({ componentId, streamId }) => !isInternalId(componentId) && !isInternalId(streamId),
      );
      // Trident runs the user's spouts as bolts.
      return { ...node, inputs, kind: inputs.length === 0 ? ("spout" as const) : node.kind };
    });
  return sortByFlow(nodes).flatMap((id) => nodes.filter((node) => node.id === id));
}

/** Returns the ids of the spouts among `nodes`. */
export function listSpouts(nodes: readonly ComponentNode[]): string[] {
  return nodes.filter(({ kind }) => kind === "spout").map(({ id }) => id);
}

/** Returns the terminal bolts, which have no subscribers. */
export function listLastBolts(nodes: readonly ComponentNode[]): ComponentNode[] {
  const read = new Set(nodes.flatMap(({ inputs }) => inputs.map(({ componentId }) => componentId)));
  return nodes.filter(({ id, kind }) => kind === "bolt" && !read.has(id));
}

/** Returns `id`, and then all components from which tuples reach it, the nearest first. */
export function listUpstream(nodes: readonly ComponentNode[], id: string): string[] {
  const found = new Set([id]);
  // This is a breadth-first search: the loop also visits the entries that it adds.
  for (const each of found)
    for (const { componentId } of nodes.find((node) => node.id === each)?.inputs ?? []) found.add(componentId);
  return [...found];
}

export function isWindowed(nodes: readonly ComponentNode[], id: string): boolean {
  return nodes.some((node) => node.id === id && node.isWindowed === true);
}

/** Returns true if the bolt is windowed, or gets its tuples through one that is. */
export function followsWindow(nodes: readonly ComponentNode[], id: string): boolean {
  return listUpstream(nodes, id).some((each) => isWindowed(nodes, each));
}

/** Returns the user's components as a report lists them. */
export function describeComponents(graph: TopologyGraph): CheckReport["components"] {
  return listUserComponents(graph).map(({ id, kind, tasks, inputs }) => ({
    id,
    kind,
    tasks,
    inputs: inputs.map(({ componentId, streamId, grouping }) => ({
      source: componentId,
      stream: streamId,
      grouping: "fields" in grouping ? `${grouping.type}(${grouping.fields.join(", ")})` : grouping.type,
    })),
  }));
}
