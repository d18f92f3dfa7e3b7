/** Describes which parts of the user's code a component runs. This code is pure. */

import { readLagConf } from "../../connectors/index.ts";
import { listKafkaSources, type TridentOutline } from "../../storm/topology/index.ts";
import type { Node } from "./node.ts";

/**
 * Returns a segment's label: the names of its streams and states, or else of its operations, or else of its last output
 * field. `nodes` are in the order in which the user added them.
 */
export function labelSegment(nodes: readonly Node[]): string {
  const candidates = [
    nodes.flatMap(({ name }) => name ?? []),
    nodes.flatMap(({ operation }) => operation?.name || []),
    nodes.at(-1)?.fields.slice(-1) ?? [],
  ];
  return [...new Set(candidates.find((names) => names.length > 0))].join("+") || "answer";
}

export function createOutline(nodes: readonly Node[]): TridentOutline {
  const sources = nodes
    .flatMap(({ source }) => source ?? [])
    .flatMap(({ streamId: stream, spout }) => {
      const conf = spout.getComponentConfiguration?.() ?? {};
      return listKafkaSources([{ conf }]).map((source) => ({ ...source, ...readLagConf(conf), stream }));
    });
  return { sources };
}
