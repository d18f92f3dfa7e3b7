/** Says which parts of the user's code a component runs. This code is pure. */
import { listKafkaSources, type TridentOutline, type TridentStateSpec } from "../../../storm/topology/index.ts";
import { readLagConf } from "../../connectors/index.ts";
import type { Node } from "./node.ts";

/** `nodes` are in the order of the user's calls. `fallback` is the label if none of them has a name. */
export function createOutline(
  nodes: readonly Node[],
  states: ReadonlyMap<Node, TridentStateSpec>,
  fallback: string,
): TridentOutline {
  const names = nodes.flatMap((node) => {
    // A node that writes a state is named after its last field, unless the user has named it.
    const given = node.name === node.fields.at(-1) ? undefined : node.name;
    return given || states.get(node)?.name || node.name || node.operation?.name || [];
  });
  const sources = nodes
    .flatMap(({ source }) => source ?? [])
    .flatMap(({ streamId: stream, spout }) => {
      const conf = spout.getComponentConfiguration?.() ?? {};
      return listKafkaSources([{ conf }]).map((source) => ({ ...source, ...readLagConf(conf), stream }));
    });
  return { label: [...new Set(names)].join("+") || fallback, sources };
}
