/** Builds a topology plan from the multilang handshake. */

import { findMax, pushAll } from "../../../platform/base/index.ts";
import type { Handshake, HandshakeContext, HandshakeGrouping } from "../../../platform/wire/multilang/index.ts";
import {
  ackerId,
  type PlannedComponent,
  StreamInfo,
  Target,
  type TopologyPlan,
  tickStream,
} from "../../executor/index.ts";
import {
  type ComponentKind,
  findUserGrouping,
  type GroupingSpec,
  type InputSpec,
  isSystemId,
  listSubprocessStreams,
  mergeConf,
  topologyDefaults,
} from "../../topology/index.ts";

/** `kind` is the kind of the component that this process runs. */
export function planFromHandshake({ conf: handshakeConf, context }: Handshake, kind: ComponentKind): TopologyPlan {
  const conf = mergeConf(topologyDefaults, handshakeConf);
  const componentOfTask = listTaskComponents(context);
  const restore = (readerId: string, input: InputSpec): InputSpec => ({
    ...input,
    grouping: findUserGrouping(listSubprocessStreams(conf), readerId, input) ?? input.grouping,
  });
  const streams: StreamInfo[] = [];
  const components = new Map<string, PlannedComponent>();
  for (const id of new Set(componentOfTask.filter((name) => name !== ""))) {
    const isSystem = isSystemId(id);
    const own = listStreams(context, id).map(([streamId, fields]) => {
      const isDirect = listTargets(context, streamId).some(
        ({ componentId, grouping }) =>
          restore(componentId, { componentId: id, streamId, grouping }).grouping.type === "direct",
      );
      return new StreamInfo(streams.length, id, streamId, fields, id === context.componentid && isDirect);
    });
    pushAll(streams, own);
    const userKind = id === context.componentid ? kind : "rich-bolt";
    components.set(id, {
      id,
      kind: isSystem ? "acker" : userKind,
      conf,
      inputs: listInputs(context, id).map((input) => restore(id, input)),
      tasks: componentOfTask.flatMap((name, index) => (name === id ? [index + 1] : [])),
      streams: own,
    });
  }
  const tick = new StreamInfo(streams.length, "__system", tickStream, ["rate_secs"], false);
  streams.push(tick);
  const ackerTasks = components.get(ackerId)?.tasks ?? [];
  return { conf, components, componentOfTask, streams, executors: [], ackerTasks, tick };
}

/** Only Apache Storm's handshake lists the acker tasks, so an empty list does not prove that there are none. */
export function hasAckers({ conf, ackerTasks }: TopologyPlan): boolean {
  return ackerTasks.length > 0 || conf["topology.acker.executors"] !== 0;
}

/** Returns the tasks that read the stream by direct grouping. */
export function findDirectTargets(
  plan: TopologyPlan,
  context: HandshakeContext,
  streamId: string,
): Map<number, Target> {
  const readers = listTargets(context, streamId).filter(({ grouping }) => grouping.type === "direct");
  const tasks = readers.flatMap(({ componentId }) => plan.components.get(componentId)?.tasks ?? []);
  return new Map(tasks.map((taskId) => [taskId, new Target(taskId, null)]));
}

/** Returns the component of each task, at the index task id − 1. */
function listTaskComponents(context: HandshakeContext): string[] {
  const entries = Object.entries(context["task->component"]).map(([id, name]) => [Number(id), name] as const);
  const names = new Array<string>(
    findMax(
      entries.map(([id]) => id),
      0,
    ),
  ).fill("");
  // Skip the system task, whose id is −1.
  for (const [id, name] of entries) if (id > 0) names[id - 1] = name;
  return names;
}

function listStreams(context: HandshakeContext, id: string): [string, readonly string[]][] {
  if (id !== context.componentid) return Object.entries(context["source->stream->fields"][id] ?? {});
  return context.streams.map((streamId) => [streamId, context["stream->outputfields"][streamId] ?? []]);
}

function listInputs(context: HandshakeContext, id: string): InputSpec[] {
  const { componentid, streams } = context;
  if (id === componentid) {
    return Object.entries(context["source->stream->grouping"]).flatMap(([componentId, read]) =>
      Object.entries(read).map(([streamId, raw]) => ({ componentId, streamId, grouping: toGroupingSpec(raw) })),
    );
  }
  return streams.flatMap((streamId) =>
    listTargets(context, streamId)
      .filter(({ componentId }) => componentId === id)
      .map(({ grouping }) => ({ componentId: componentid, streamId, grouping })),
  );
}

function listTargets(context: HandshakeContext, streamId: string): { componentId: string; grouping: GroupingSpec }[] {
  const targets = Object.entries(context["stream->target->grouping"][streamId] ?? {});
  return targets.map(([componentId, raw]) => ({ componentId, grouping: toGroupingSpec(raw) }));
}

const plainGroupings: Readonly<Record<string, GroupingSpec>> = {
  SHUFFLE: { type: "shuffle" },
  ALL: { type: "all" },
  NONE: { type: "none" },
  DIRECT: { type: "direct" },
  LOCAL_OR_SHUFFLE: { type: "local-or-shuffle" },
};

function toGroupingSpec({ type, fields = [] }: HandshakeGrouping): GroupingSpec {
  // Storm writes global grouping as fields grouping without fields.
  if (type === "FIELDS") return fields.length === 0 ? { type: "global" } : { type: "fields", fields };
  return plainGroupings[type] ?? { type: "custom", className: type };
}
