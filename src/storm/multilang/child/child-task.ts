/** The interface through which the multilang protocol drives this process's bolt or spout task. */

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
  /** Handles every message from the worker except responses to emits. */
  receive(message: unknown): void;
  /** Does one piece of the received work. Returns false when there is nothing to do now. */
  step(): boolean;
  /** Called several times a second, to send messages that must not wait for the component's pending promise. */
  onTimer(): void;
  /** True if the worker may be waiting for a response that the task cannot send yet. */
  readonly isBehind: boolean;
  /** Returns the counters since the start. */
  metrics(): TaskMetrics;
  /** Runs `cleanup` or `close`. */
  close(): Promise<void>;
}

export interface TaskParts<C extends AnyComponent = AnyComponent> {
  readonly runtime: Runtime;
  readonly component: C;
  /** The user's topology, or null if the component was loaded on its own. */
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

/** Builds the same routes as storm-lab's worker, so that a key reaches the same task on both engines. */
function createRoutedStream(
  { plan, topology, workerTasks, context }: TaskParts,
  ids: EdgeIds,
  info: StreamInfo,
): OutStream {
  const made = must(topology, "the topology of a component that chooses its target tasks");
  // The plan lists only a subscriber's inputs from this component, so their indexes differ from the topology's.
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
