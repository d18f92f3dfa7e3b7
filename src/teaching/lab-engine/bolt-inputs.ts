/** Lists the groupings of a topology as its author has written them. This code is pure. */
import { getComponentConf, getGroupingName, type StormTopology } from "../../platform/wire/thrift/index.ts";
import { findUserGrouping, isSystemId, listSubprocessStreams } from "../../storm/topology/index.ts";
import { groupingToThrift } from "../../storm/user-code/index.ts";

export interface BoltInput {
  readonly bolt: string;
  readonly source: string;
  readonly stream: string;
  /** The name in Storm's REST API, such as `local_or_shuffle`. */
  readonly grouping: string;
  /** The grouping fields: empty for a global grouping, and null for other non-fields groupings. */
  readonly fields: readonly string[] | null;
}

/**
 * Lists the inputs of the user's bolts. Some TypeScript groupings are submitted to Apache Storm as direct groupings;
 * they are listed in their original form.
 */
export function listBoltInputs({ bolts }: StormTopology): BoltInput[] {
  return [...bolts].flatMap(([bolt, { common }]) => {
    const streams = listSubprocessStreams(getComponentConf({ common }));
    const inputs = common.inputs.filter(([{ componentId }]) => !isSystemId(componentId));
    return inputs.map(([from, seen]) => {
      const written = findUserGrouping(streams, bolt, from);
      const grouping = written === undefined ? seen : groupingToThrift(written, []);
      const fields = grouping.fields ?? null;
      return { bolt, source: from.componentId, stream: from.streamId, grouping: getGroupingName(grouping), fields };
    });
  });
}
