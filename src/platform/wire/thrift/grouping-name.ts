/** Names a grouping as Storm's UI does. */
import type { Grouping } from "./storm/topology.ts";

/** Returns a name such as `local_or_shuffle`. Thrift has a global grouping as one by no fields. */
export function getGroupingName(grouping: Grouping): string {
  return grouping.fields?.length === 0 ? "global" : (Object.keys(grouping)[0] ?? "none");
}
