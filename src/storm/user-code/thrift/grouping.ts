/** Converts a subscription's grouping between the builder's form and Storm's Thrift. */
import { assertNever } from "../../../platform/base/index.ts";
import type { Grouping, JavaObject } from "../../../platform/wire/thrift/index.ts";
import type { GroupingSpec } from "../../topology/index.ts";
import { foreignGroupingError } from "../errors/code-errors.ts";

/**
 * Storm's PartialKeyGrouping. Without arguments it uses the first field, and no other key can be passed to Apache
 * Storm.
 */
const partialKeyClass = "org.apache.storm.grouping.PartialKeyGrouping";

/** A placeholder class for a custom grouping, which the loaded code creates. Its argument is the real class name. */
const customClass = "storm-lab.CustomStreamGrouping";

export function isFirstField(fields: readonly string[], sourceFields: readonly string[]): boolean {
  return fields.length === 1 && fields[0] === sourceFields[0];
}

/** `sourceFields`: the fields of the subscribed stream. */
export function groupingToThrift(grouping: GroupingSpec, sourceFields: readonly string[]): Grouping {
  switch (grouping.type) {
    case "shuffle":
      return { shuffle: {} };
    case "fields":
      return { fields: grouping.fields };
    case "partial-key": {
      const args = isFirstField(grouping.fields, sourceFields) ? [] : grouping.fields;
      return { custom_object: toJavaObject(partialKeyClass, args) };
    }
    case "all":
      return { all: {} };
    case "global":
      // Storm writes global grouping as fields grouping without fields.
      return { fields: [] };
    case "none":
      return { none: {} };
    case "direct":
      return { direct: {} };
    case "local-or-shuffle":
      return { local_or_shuffle: {} };
    case "custom":
      return { custom_object: toJavaObject(customClass, [grouping.className]) };
    default:
      return assertNever(grouping);
  }
}

/** Throws SL-TOPOLOGY-FOREIGN for a grouping that is a Java object. */
export function groupingFromThrift(
  grouping: Grouping,
  sourceFields: readonly string[],
  componentId: string,
): GroupingSpec {
  if (grouping.shuffle !== undefined) return { type: "shuffle" };
  if (grouping.fields !== undefined)
    return grouping.fields.length === 0 ? { type: "global" } : { type: "fields", fields: grouping.fields };
  if (grouping.all !== undefined) return { type: "all" };
  if (grouping.none !== undefined) return { type: "none" };
  if (grouping.direct !== undefined) return { type: "direct" };
  if (grouping.local_or_shuffle !== undefined) return { type: "local-or-shuffle" };
  if (grouping.custom_serialized !== undefined)
    throw foreignGroupingError(componentId, { en: "a serialized Java object", zh: "序列化的 Java 对象" });
  return fromJavaObject(grouping.custom_object, sourceFields, componentId);
}

function fromJavaObject(object: JavaObject, sourceFields: readonly string[], componentId: string): GroupingSpec {
  const args = object.args_list.map(({ string_arg }) => string_arg ?? "");
  if (object.full_class_name === customClass) return { type: "custom", className: args[0] ?? "" };
  if (object.full_class_name === partialKeyClass)
    return { type: "partial-key", fields: args.length === 0 ? sourceFields.slice(0, 1) : args };
  throw foreignGroupingError(componentId, {
    en: `the Java class ${object.full_class_name}`,
    zh: `一个 Java 类 ${object.full_class_name}`,
  });
}

function toJavaObject(full_class_name: string, args: readonly string[]): JavaObject {
  return { full_class_name, args_list: args.map((string_arg) => ({ string_arg })) };
}
