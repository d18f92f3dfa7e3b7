/**
 * Builds the `context` of the handshake, which shell-process.ts sends.
 * Source: TopologyContext.toJSONString of Storm 2.8.
 */

import type { HandshakeContext, HandshakeGrouping } from "../../platform/wire/multilang/index.ts";
import type { GroupingSpec, TopologyContext } from "../topology/index.ts";

export function toHandshakeContext(context: TopologyContext): HandshakeContext {
  const { thisComponentId: id, thisTaskId: taskid } = context;
  const streams = context.getComponentStreams(id);
  const taskToComponent = context
    .getComponentIds()
    .flatMap((component) => context.getComponentTasks(component).map((task) => [String(task), component] as const));
  const sources = context.getSources(id);
  const sourceFields = [...sources].map(
    ([source, byStream]) =>
      [
        source,
        Object.fromEntries(
          [...byStream.keys()].map((stream) => [stream, context.getComponentOutputFields(source, stream).names]),
        ),
      ] as const,
  );
  return {
    taskid,
    componentid: id,
    "task->component": Object.fromEntries(taskToComponent),
    streams,
    "stream->outputfields": Object.fromEntries(
      streams.map((stream) => [stream, context.getComponentOutputFields(id, stream).names]),
    ),
    "stream->target->grouping": toHandshakeGroupings(context.getTargets(id)),
    "source->stream->grouping": toHandshakeGroupings(sources),
    "source->stream->fields": Object.fromEntries(sourceFields),
  };
}

function toHandshakeGroupings(
  all: ReadonlyMap<string, ReadonlyMap<string, GroupingSpec>>,
): Readonly<Record<string, Readonly<Record<string, HandshakeGrouping>>>> {
  return Object.fromEntries(
    [...all].map(([first, inner]) => [
      first,
      Object.fromEntries([...inner].map(([second, grouping]) => [second, toHandshakeGrouping(grouping)])),
    ]),
  );
}

/** Uses the names of Thrift's `Grouping`. Storm represents all other groupings as Java objects. */
function toHandshakeGrouping(grouping: GroupingSpec): HandshakeGrouping {
  switch (grouping.type) {
    case "fields":
      return { type: "FIELDS", fields: grouping.fields };
    case "global":
      return { type: "FIELDS", fields: [] };
    case "local-or-shuffle":
      return { type: "LOCAL_OR_SHUFFLE" };
    case "partial-key":
    case "custom":
      return { type: "CUSTOM_OBJECT" };
    case "shuffle":
    case "all":
    case "none":
    case "direct":
      return { type: grouping.type.toUpperCase() };
  }
}
