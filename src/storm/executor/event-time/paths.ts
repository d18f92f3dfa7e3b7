/** Finds the streams that lead from a source to an event-time window, and the way of its markers. This code is pure. */
import { findMin } from "../../../platform/base/index.ts";
import {
  type ComponentSpec,
  findReachable,
  hasEventTime,
  isWindowed,
  readWatermarkIntervalMs,
} from "../../topology/index.ts";

type Component = Pick<ComponentSpec, "id" | "conf" | "inputs"> & { readonly kind: string };

export interface PathEdge {
  readonly from: string;
  readonly streamId: string;
  readonly to: string;
}

export interface SourcePaths {
  /** The edges that the source's markers follow. A cycle is cut, because its bolts would wait for each other. */
  readonly edges: readonly PathEdge[];
  /** The length of a round: the shortest watermark interval of the source's windows. */
  readonly roundMs: number;
}

export interface EventTimePaths {
  readonly edges: readonly PathEdge[];
  /** By the id of a spout or a windowed bolt. */
  readonly sources: ReadonlyMap<string, SourcePaths>;
}

/** Returns null if the topology has no event-time window. */
export function findEventTimePaths(components: readonly Component[]): EventTimePaths | null {
  const windows = components.filter(({ conf }) => isWindowed(conf) && hasEventTime(conf));
  if (windows.length === 0) return null;
  const sourceIds = new Set(components.filter(({ kind, conf }) => kind === "spout" || isWindowed(conf)).map(toId));
  const edges: PathEdge[] = [];
  const readers = new Set(windows);
  // The loop also visits the components that it adds. Stream ids that begin with `$` belong to checkpoints.
  for (const { id: to, inputs } of readers)
    for (const { componentId: from, streamId } of inputs.filter((input) => !input.streamId.startsWith("$"))) {
      const sender = components.find(({ id }) => id === from);
      if (sender === undefined) continue;
      edges.push({ from, streamId, to });
      if (!sourceIds.has(from)) readers.add(sender);
    }
  const sources = new Map<string, SourcePaths>();
  for (const id of sourceIds) {
    const own = followEdges(id, edges, sourceIds);
    const reached = windows.filter((window) => own.some(({ to }) => to === window.id));
    if (reached.length > 0)
      sources.set(id, { edges: own, roundMs: findMin(reached.map(({ conf }) => readWatermarkIntervalMs(conf))) });
  }
  return { edges, sources };
}

function followEdges(sourceId: string, all: readonly PathEdge[], sourceIds: ReadonlySet<string>): PathEdge[] {
  const edges = all.filter(({ from }) => from === sourceId || !sourceIds.has(from));
  const reached = new Set([sourceId]);
  for (const id of reached) for (const { from, to } of edges) if (from === id) reached.add(to);
  const order = [...reached];
  const bolts = order.map((id) => ({
    id,
    inputs: edges.filter(({ from, to }) => to === id && from !== sourceId).map(({ from }) => ({ componentId: from })),
  }));
  const leadsBack = ({ from, to }: PathEdge) =>
    order.indexOf(to) <= order.indexOf(from) && findReachable(to, bolts).has(from);
  return edges.filter((edge) => reached.has(edge.from) && !leadsBack(edge));
}

function toId({ id }: Component): string {
  return id;
}
