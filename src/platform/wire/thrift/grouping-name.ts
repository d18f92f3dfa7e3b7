/** Names a grouping as Storm's UI does. */
import type { Grouping } from "./storm/topology.ts";

/** Returns a name such as `local_or_shuffle`. In Thrift, a global grouping is a fields grouping without fields. */
export function getGroupingName(grouping: Grouping): string {
  return grouping.fields?.length === 0 ? "global" : (Object.keys(grouping)[0] ?? "none");
}

/** Returns a label for a drawing, such as `fields(word)`. `name` is from `getGroupingName`. */
export function formatGrouping(name: string, fields: readonly string[] | null = null): string {
  return fields === null || fields.length === 0 ? name.replace(/^custom_.*/, "custom") : `fields(${fields.join(", ")})`;
}
