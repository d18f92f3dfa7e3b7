/** Describes the graph of a local run, in TypeScript or Java, for the lab report. This code is pure. */
import {
  formatGrouping,
  getComponentConf,
  getGroupingName,
  type StormTopology,
} from "../../platform/wire/thrift/index.ts";
import { isSystemId, type ReportedComponent } from "../topology/index.ts";

export function describeGraph({ spouts, bolts }: StormTopology): ReportedComponent[] {
  const components = [...spouts, ...bolts].filter(([id]) => !isSystemId(id));
  return components.map(([id, { common }]) => ({
    id,
    kind: spouts.has(id) ? "spout" : "bolt",
    tasks: Number(getComponentConf({ common })["topology.tasks"] ?? common.parallelism_hint ?? 1),
    inputs: common.inputs
      .filter(([{ componentId }]) => !isSystemId(componentId))
      .map(([{ componentId, streamId }, grouping]) => ({
        source: componentId,
        stream: streamId,
        grouping: formatGrouping(getGroupingName(grouping), grouping.fields),
      })),
  }));
}
