/**
 * Checks that the code still makes the submitted topology. Nimbus may change conf and parallelism, but not components, streams and
 * groupings: workers that disagree on them would send tuples to the wrong tasks.
 */
import { type ComponentSpec, isSystemId, type TopologyDescription } from "../../topology/index.ts";

/** Describes the first difference. Null: there is none. */
export function findDifference(submitted: TopologyDescription, made: TopologyDescription): string | null {
  const before = indexById(submitted);
  const after = indexById(made);
  for (const id of before.keys()) if (!after.has(id)) return `component "${id}" is missing`;
  for (const [id, spec] of after) {
    const expected = before.get(id);
    if (expected === undefined) return `component "${id}" is new`;
    const changed = compareComponents(expected, spec);
    if (changed !== null) return `component "${id}" has other ${changed}`;
  }
  return null;
}

/** Leaves out system components such as ackers, which no code makes. */
function indexById({ components }: TopologyDescription): Map<string, ComponentSpec> {
  return new Map(components.filter(({ id }) => !isSystemId(id)).map((spec) => [spec.id, spec]));
}

function compareComponents(a: ComponentSpec, b: ComponentSpec): string | null {
  if ((a.kind === "spout") !== (b.kind === "spout")) return "work: one is a spout, one a bolt";
  if (formatStreams(a) !== formatStreams(b)) return "streams";
  if (a.shell?.join(" ") !== b.shell?.join(" ")) return "words by which its process is started";
  return formatInputs(a) === formatInputs(b) ? null : "groupings";
}

function formatStreams({ streams }: ComponentSpec): string {
  const listed = Object.entries(streams).map(([id, { fields, direct }]) => JSON.stringify([id, fields, direct]));
  return listed.sort().join();
}

function formatInputs({ inputs }: ComponentSpec): string {
  const listed = inputs.map(({ componentId, streamId, grouping }) => {
    const fields = "fields" in grouping ? grouping.fields : [];
    // Storm writes global grouping as fields grouping without fields.
    const type = grouping.type === "fields" && fields.length === 0 ? "global" : grouping.type;
    return JSON.stringify([componentId, streamId, type, fields]);
  });
  return listed.sort().join();
}
