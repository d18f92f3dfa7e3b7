/**
 * Checks that the code still builds the submitted topology. Nimbus may change conf and parallelism, but not components,
 * streams and groupings: workers that disagree on them would send tuples to the wrong tasks.
 */
import type { Text } from "../../../platform/i18n/index.ts";
import { type ComponentSpec, chunkStreamPrefix, isSystemId, type TopologyDescription } from "../../topology/index.ts";

/** Describes the first difference. Returns null if there is none. */
export function findDifference(submitted: TopologyDescription, made: TopologyDescription): Text | null {
  const before = indexById(submitted);
  const after = indexById(made);
  for (const id of before.keys())
    if (!after.has(id)) return { en: `component "${id}" is missing`, zh: `缺少组件“${id}”` };
  for (const [id, spec] of after) {
    const expected = before.get(id);
    if (expected === undefined) return { en: `component "${id}" is new`, zh: `多了组件“${id}”` };
    const changed = compareComponents(expected, spec);
    if (changed !== null)
      return { en: `component "${id}" has different ${changed.en}`, zh: `组件“${id}”的${changed.zh}` };
  }
  return null;
}

/** Omits what user code does not define: system components such as ackers, and the streams of chunks. */
function indexById({ components }: TopologyDescription): Map<string, ComponentSpec> {
  return new Map(components.filter(({ id }) => !isSystemId(id)).map((spec) => [spec.id, withoutChunkStreams(spec)]));
}

function withoutChunkStreams(spec: ComponentSpec): ComponentSpec {
  return {
    ...spec,
    streams: Object.fromEntries(Object.entries(spec.streams).filter(([id]) => !id.startsWith(chunkStreamPrefix))),
    inputs: spec.inputs.filter(({ streamId }) => !streamId.startsWith(chunkStreamPrefix)),
  };
}

function compareComponents(a: ComponentSpec, b: ComponentSpec): Text | null {
  if ((a.kind === "spout") !== (b.kind === "spout"))
    return {
      en: "types: one version is a spout and the other is a bolt",
      zh: "类型已改变：一个是 spout，另一个是 bolt",
    };
  if (formatStreams(a) !== formatStreams(b)) return { en: "streams", zh: "输出 stream 已改变" };
  if (a.shell?.join(" ") !== b.shell?.join(" ")) return { en: "command-line arguments", zh: "进程启动命令已改变" };
  return formatInputs(a) === formatInputs(b) ? null : { en: "groupings", zh: "输入 grouping 已改变" };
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
