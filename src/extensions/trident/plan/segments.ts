/**
 * Cuts the operations of a Trident topology into components. An operation stays in the same component as the one before it until tuples are
 * repartitioned or streams of different components meet. Operations that share a state run in the same tasks. This code is pure.
 */
import { exitCodes, StormLabError } from "../../../platform/base/index.ts";
import { findCycles } from "../../../storm/topology/index.ts";
import type { Node } from "./node.ts";

/** The operations of one future component. */
export interface Segment {
  readonly index: number;
  /** Sorted by their numbers. */
  readonly nodes: readonly Node[];
}

/** Keeps nodes in sets, and joins sets. */
class DisjointSets {
  private readonly parents = new Map<Node, Node>();

  /** Returns the node that stands for the set. */
  find(node: Node): Node {
    let found = node;
    for (let up = this.parents.get(found); up !== undefined; up = this.parents.get(found)) found = up;
    return found;
  }

  join(first: Node, second: Node): void {
    const [a, b] = [this.find(first), this.find(second)];
    if (a === b) return;
    // The node with the lowest number stands for the set.
    if (a.number < b.number) this.parents.set(b, a);
    else this.parents.set(a, b);
  }
}

/** Throws SL-TRIDENT-CYCLE. */
export function buildSegments(nodes: readonly Node[]): Segment[] {
  const sets = new DisjointSets();
  for (const node of nodes) {
    const first = node.inputs[0]?.from;
    if (first === undefined || first.calls !== undefined) continue;
    const home = sets.find(first);
    const isThere = node.inputs.every(({ from, repartition }) => repartition === null && sets.find(from) === home);
    if (isThere) sets.join(home, node);
  }
  for (const [index, node] of nodes.entries())
    for (const other of nodes.slice(index + 1))
      if (node.state !== undefined && node.state === other.state) sets.join(node, other);
  const roots = [...new Set(nodes.map((node) => sets.find(node)))];
  const segments = roots.map((root, index) => ({ index, nodes: nodes.filter((node) => sets.find(node) === root) }));
  refuseCycles(segments);
  return segments;
}

/** Assigns streams to groups of batches. Streams that meet belong to the same group. */
export function assignBatchGroups(nodes: readonly Node[]): ReadonlyMap<Node, string> {
  const sets = new DisjointSets();
  for (const node of nodes) for (const { from } of node.inputs) sets.join(node, from);
  const roots = [...new Set(nodes.map((node) => sets.find(node)))];
  return new Map(nodes.map((node) => [node, `bg${roots.indexOf(sets.find(node))}`]));
}

/** Refuses a component whose output comes back to it: a batch would wait for itself. */
function refuseCycles(segments: readonly Segment[]): void {
  const segmentByNode = new Map(segments.flatMap((segment) => segment.nodes.map((node) => [node, segment] as const)));
  const readers = segments.map((segment) => {
    const sources = segment.nodes.flatMap(({ inputs }) =>
      inputs.flatMap(({ from, repartition }) => {
        const source = segmentByNode.get(from) as Segment;
        return source === segment && repartition === null ? [] : [{ componentId: String(source.index) }];
      }),
    );
    return { id: String(segment.index), inputs: sources };
  });
  const [first] = findCycles(readers);
  if (first !== undefined) throw cycleError(segments[Number(first[0])] as Segment);
}

function cycleError({ nodes }: Segment): StormLabError {
  const names = nodes.flatMap(({ name }) => name ?? []).join(", ");
  return new StormLabError({
    code: "SL-TRIDENT-CYCLE",
    what: `a stream writes to a state that it comes from${names === "" ? "" : ` (${names})`}`,
    why: "all operations on a state run in the same tasks, so a batch would wait for itself",
    hint: "read the state before you write it, or use a second state",
    exitCode: exitCodes.usage,
  });
}
