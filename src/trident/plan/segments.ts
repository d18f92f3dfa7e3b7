/**
 * Cuts the operations of a Trident topology into components. These are Storm's bolts, except that a bolt that only
 * reads one spout, without a repartitioning, runs in the spout's own tasks. This code is pure.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { findCycles } from "../../storm/topology/index.ts";
import { DisjointSets } from "./disjoint-sets.ts";
import type { Node } from "./node.ts";
import { groupOperations } from "./operation-groups.ts";

/** The operations that will run in one component. */
export interface Segment {
  readonly index: number;
  /** The operations, in the order in which they finish a batch. */
  readonly nodes: readonly Node[];
}

/** Divides the operations into segments. Throws SL-TRIDENT-CYCLE. */
export function buildSegments(nodes: readonly Node[]): Segment[] {
  const groups = groupOperations(nodes);
  const spouts = nodes.filter(({ inputs }) => inputs.length === 0);
  const withSpouts = spouts.map((spout) => [spout, ...groups.filter((group) => readsOnly(group, spout)).flat()]);
  const others = groups.filter((group) => !spouts.some((spout) => readsOnly(group, spout)));
  const findFirst = (group: readonly Node[]) => nodes.findIndex((node) => group.includes(node));
  const sorted = [...withSpouts, ...others].sort((a, b) => findFirst(a) - findFirst(b));
  const segments = sorted.map((group, index) => ({ index, nodes: group }));
  refuseCycles(segments);
  return segments;
}

/**
 * Returns true if the group's only input is this batch spout, without repartitioning. Always false for a DRPC spout.
 */
function readsOnly(group: readonly Node[], spout: Node): boolean {
  const edges = group.flatMap(({ inputs }) => inputs);
  const isInside = edges.every(
    ({ from, repartition }) => repartition === null && (from === spout || group.includes(from)),
  );
  return spout.source !== undefined && isInside;
}

/** Assigns streams to batch groups. Connected streams belong to the same group. */
export function assignBatchGroups(nodes: readonly Node[]): ReadonlyMap<Node, string> {
  const sets = new DisjointSets();
  for (const node of nodes) for (const { from } of node.inputs) sets.join(node, from);
  const roots = [...new Set(nodes.map((node) => sets.find(node)))];
  return new Map(nodes.map((node) => [node, `bg${roots.indexOf(sets.find(node))}`]));
}

/** Rejects cycles between components, in which a batch would wait for itself. */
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

const cycleError = defineError({
  code: "SL-TRIDENT-CYCLE",
  meaning: {
    en: "A Trident stream loops back to a state that it has already written or queried.",
    zh: "Trident stream 再次访问了之前写入或查询过的状态。",
  },
  hint: {
    en: "repartition only before the state is first used, or use a second state, for example from another newStaticState call",
    zh: "只在第一次使用状态之前重新分区，或使用第二个状态，例如再调用一次 newStaticState",
  },
  exitCode: exitCodes.usage,
  describe: ({ nodes }: Segment) => {
    const names = nodes.flatMap(({ name }) => name ?? []).join(", ");
    return {
      what: {
        en: `a stream loops back to a state that it has already used${names === "" ? "" : ` (${names})`}`,
        zh: `某个 stream 再次访问了已使用过的状态${names === "" ? "" : `（${names}）`}`,
      },
      why: {
        en: "all operations on a state run in the same tasks, so a batch would wait for itself",
        zh: "对同一个状态的所有操作都在同一组 task 里运行，所以批次会等待自己",
      },
    };
  },
});
