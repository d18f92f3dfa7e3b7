/** The interface of this process's task, a bolt or a spout, for the conversation with the worker. */

import { must } from "../../../platform/base/index.ts";
import type { ChildMessage, HandshakeContext } from "../../../platform/wire/multilang/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  EdgeIds,
  type Loop,
  OutStream,
  type StreamInfo,
  type TaskEnvironment,
  type TaskMetrics,
  type TopologyPlan,
  Wiring,
} from "../../executor/index.ts";
import { type AnyComponent, listSubprocessStreams, type StormTopology } from "../../topology/index.ts";
import type { ChildContext } from "./child-context.ts";
import { ChildOutputs } from "./child-outputs.ts";
import { findDirectTargets } from "./handshake-plan.ts";

export interface ChildTask {
  readonly outputs: ChildOutputs;
  /** Runs `prepare` or `open`. */
  open(): Promise<void>;
  /** Takes the worker's messages, except answers to emits. */
  receive(message: unknown): void;
  /** Does one piece of the received work. Returns false when there is nothing to do now. */
  step(): boolean;
  /** Called several times a second. It sends what must not wait for a promise of the component. */
  onTimer(): void;
  /** True means that the worker may be waiting for an answer that cannot be given now. */
  readonly isBehind: boolean;
  /** Returns the counters since the start. */
  metrics(): TaskMetrics;
  /** Runs `cleanup` or `close`. */
  close(): Promise<void>;
}

export interface TaskParts<C extends AnyComponent = AnyComponent> {
  readonly runtime: Runtime;
  readonly component: C;
  /** The topology that user code has made. Null means that there is only the component. */
  readonly topology: StormTopology | null;
  /** The tasks of the worker. An empty list means that they are unknown. */
  readonly workerTasks: readonly number[];
  readonly plan: TopologyPlan;
  readonly handshakeContext: HandshakeContext;
  readonly context: ChildContext;
  readonly environment: TaskEnvironment;
  readonly loop: Loop;
  send(message: ChildMessage): void;
}

export function createOutputs(parts: TaskParts): ChildOutputs {
  const { runtime, plan, handshakeContext, context, environment, loop, send } = parts;
  const { thisComponentId, thisTaskId } = context;
  const ids = new EdgeIds(runtime.random);
  const outputs = new ChildOutputs(send, thisComponentId, thisTaskId, environment.remote, ids, loop);
  const planned = listSubprocessStreams(plan.conf).filter(({ componentId }) => componentId === thisComponentId);
  const streams = (plan.components.get(thisComponentId)?.streams ?? []).map((info) => {
    const stream = planned.find(({ streamId }) => streamId === info.streamId);
    const hasReaders = Object.keys(handshakeContext["stream->target->grouping"][info.streamId] ?? {}).length > 0;
    const isRouted = stream !== undefined && (stream.groupings.length > 0 || !hasReaders);
    const out = isRouted
      ? createRoutedStream(parts, ids, info)
      : new OutStream(info, [], findDirectTargets(plan, handshakeContext, info.streamId));
    if (!hasReaders) outputs.unread.add(out);
    if (isRouted) outputs.routed.add(out);
    if (stream?.isEncoded === true) outputs.encoded.add(out);
    return out;
  });
  outputs.connect(streams);
  return outputs;
}

/** Makes the routes as our own worker does, so a key reaches the same task on both engines. */
function createRoutedStream(
  { plan, topology, workerTasks, context }: TaskParts,
  ids: EdgeIds,
  info: StreamInfo,
): OutStream {
  const made = must(topology, "the topology of a component that chooses its target tasks");
  // The plan has only those inputs of a reader that come from this component, so their indexes differ from the user's.
  const makeGrouping = (readerId: string) => {
    const { inputs } = must(
      made.description.components.find(({ id }) => id === readerId),
      `component ${readerId}`,
    );
    const index = inputs.findIndex((each) => each.componentId === info.componentId && each.streamId === info.streamId);
    return made.makeGrouping(readerId, index);
  };
  const wiring = new Wiring({
    plan,
    topology: { description: made.description, makeGrouping },
    ids,
    near: new Set(workerTasks),
    findExecutor: () => undefined,
    // Storm does not tell a subprocess the load of other tasks.
    isLoadKnown: false,
  });
  return wiring.createOutStream(info, context);
}
