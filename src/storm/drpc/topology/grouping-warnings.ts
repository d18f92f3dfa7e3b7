/** Warns about groupings that make a linear DRPC function silently return wrong results. This code is pure. */
import { must } from "../../../platform/base/index.ts";
import type { InputSpec, TopologyDescription } from "../../topology/index.ts";
import { prepareStreams } from "./prepare-request.ts";

type Warning = TopologyDescription["warnings"][number];

/** These groupings cause no warning, because they may route all tuples of a request correctly. */
const uncheckedTypes: ReadonlySet<string> = new Set(["all", "direct", "custom"]);

/**
 * Checks the grouping of a final batch bolt. Only one of its tasks responds to a request, so that task must get all of
 * the request's tuples. The task is chosen by a fields grouping on the request id.
 */
export function listLastBoltWarnings(
  functionName: string,
  { components }: TopologyDescription,
  boltId: string,
  prepareId: string,
): Warning[] {
  const getComponent = (wanted: string) =>
    must(
      components.find(({ id }) => id === wanted),
      wanted,
    );
  const { inputs, parallelismHint, conf } = getComponent(boltId);
  const isIdStream = ({ componentId, streamId }: InputSpec) =>
    componentId === prepareId && streamId === prepareStreams.id;
  const tasks = Number(conf["topology.tasks"] ?? parallelismHint);
  if (tasks === 1 || !inputs.some(isIdStream)) return [];
  return inputs.flatMap(({ componentId, streamId, grouping }) => {
    if (uncheckedTypes.has(grouping.type)) return [];
    const field = getComponent(componentId).streams[streamId]?.fields[0];
    if (grouping.type === "fields" && grouping.fields.length === 1 && grouping.fields[0] === field) return [];
    const advice = `fieldsGrouping(${streamId === "default" ? "" : `"${streamId}", `}["${field}"])`;
    return {
      en:
        `the last bolt of "${functionName}" has ${tasks} tasks, so the task that returns the result may miss some of the ` +
        `request's tuples; use ${advice}`,
      zh: `“${functionName}”的最后一个 bolt 有 ${tasks} 个 task，返回结果的 task 可能收不到该请求的全部 tuple；请使用 ${advice}`,
    };
  });
}

export function describeMissingGrouping(functionName: string, boltName: string): Warning {
  return {
    en: `${boltName} of "${functionName}" has no grouping, so in Java it would receive no tuples; add one, such as shuffleGrouping()`,
    zh: `“${functionName}”的 ${boltName} 未指定 grouping，在 Java 中将收不到 tuple；请指定一个，例如 shuffleGrouping()`,
  };
}
