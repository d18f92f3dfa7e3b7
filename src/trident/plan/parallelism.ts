/**
 * Computes each operation's parallelism. This code is pure. Source: TridentTopology.getGroupParallelisms of Storm 2.8.
 */
import { DisjointSets } from "./disjoint-sets.ts";
import type { Node } from "./node.ts";

/**
 * Operations have the same partitions if tuples go from one to the other without a repartitioning, or if they share a
 * state. The largest hint among them applies, capped by the lowest `topology.max.task.parallelism` of their spouts.
 */
export function computeParallelism(nodes: readonly Node[]): ReadonlyMap<Node, number> {
  const sets = new DisjointSets();
  for (const node of nodes) {
    for (const { from, repartition } of node.inputs) if (repartition === null) sets.join(node, from);
    if (node.state !== undefined) sets.join(node, nodes.find(({ state }) => state === node.state) ?? node);
  }
  const computeOne = (node: Node) => {
    const members = nodes.filter((each) => sets.find(each) === sets.find(node));
    const hint = members.reduce((largest, { parallelism = 1 }) => Math.max(largest, parallelism), 1);
    return members.reduce((lowest, member) => Math.min(lowest, getLimit(member)), hint);
  };
  return new Map(nodes.map((node) => [node, computeOne(node)]));
}

function getLimit({ source }: Node): number {
  const limit = source?.spout.getComponentConfiguration?.()?.["topology.max.task.parallelism"];
  return typeof limit === "number" ? limit : Number.POSITIVE_INFINITY;
}
