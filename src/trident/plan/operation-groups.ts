/**
 * Groups non-spout operations into bolts as Storm does, and sorts each group in the order in which Storm finishes a
 * batch. That order decides whether a query sees what the same batch writes. This code is pure. Source: GraphGrouper
 * and SubtopologyBolt of Storm 2.8.
 */
import type { Node } from "./node.ts";

type Group = readonly Node[];

/** Returns the groups, without spouts. Operations that share a state are in the same group. */
export function groupOperations(nodes: readonly Node[]): readonly Group[] {
  const operations = nodes.filter(({ inputs }) => inputs.length > 0);
  const states = new Set(operations.flatMap(({ state }) => state ?? []));
  let groups: readonly Group[] = [
    ...[...states].map((state) => operations.filter((node) => node.state === state)),
    ...operations.filter(({ state }) => state === undefined).map((node) => [node]),
  ];
  for (let pair = findMergeable(groups); pair !== null; pair = findMergeable(groups)) {
    const merged = pair;
    groups = [...groups.filter((group) => !merged.includes(group)), merged.flat()];
  }
  return groups.map(sortByFinishing);
}

/**
 * Finds the first group that has only one successor, or only one predecessor, with no repartitioning between the two.
 */
function findMergeable(groups: readonly Group[]): readonly [Group, Group] | null {
  const groupByNode = new Map(groups.flatMap((group) => group.map((node) => [node, group] as const)));
  // Null stands for a spout or a repartitioning.
  const successors = new Map(groups.map((group) => [group, new Set<Group | null>()]));
  const predecessors = new Map(groups.map((group) => [group, new Set<Group | null>()]));
  for (const [node, target] of groupByNode) {
    for (const { from, repartition } of node.inputs) {
      const source = groupByNode.get(from) ?? null;
      if (source === target && repartition === null) continue;
      predecessors.get(target)?.add(repartition === null ? source : null);
      if (source !== null) successors.get(source)?.add(repartition === null ? target : null);
    }
  }
  for (const group of groups) {
    const other = getOnly(successors.get(group)) ?? getOnly(predecessors.get(group));
    if (other !== null) return [group, other];
  }
  return null;
}

function getOnly(neighbours: ReadonlySet<Group | null> | undefined): Group | null {
  const [first = null] = neighbours ?? [];
  return neighbours?.size === 1 ? first : null;
}

/** Sorts topologically and breadth first. Ties are broken by the order of the user's calls. */
function sortByFinishing(group: Group): Group {
  const written = group.toSorted((a, b) => a.number - b.number);
  const listParents = ({ inputs }: Node) =>
    inputs.filter(({ from, repartition }) => repartition === null && group.includes(from)).map(({ from }) => from);
  const sorted = written.filter((node) => listParents(node).length === 0);
  const finished = new Set<Node>();
  // `sorted` is also the queue of the breadth-first search, so it grows during the loop.
  for (const parent of sorted) {
    finished.add(parent);
    for (const node of written) {
      const parents = listParents(node);
      if (parents.includes(parent) && parents.every((each) => finished.has(each))) sorted.push(node);
    }
  }
  return sorted;
}
