/** The interface of this process's task, a bolt or a spout, for the conversation with the worker. */

import type { ChildMessage, HandshakeContext } from "../../../platform/wire/multilang/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  EdgeIds,
  type Loop,
  OutStream,
  type TaskEnvironment,
  type TaskMetrics,
  type TopologyPlan,
} from "../../executor/index.ts";
import type { AnyComponent } from "../../topology/index.ts";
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
  /** Returns the counters since the start. */
  metrics(): TaskMetrics;
  /** Runs `cleanup` or `close`. */
  close(): Promise<void>;
}

export interface TaskParts<C extends AnyComponent = AnyComponent> {
  readonly runtime: Runtime;
  readonly component: C;
  readonly plan: TopologyPlan;
  readonly handshakeContext: HandshakeContext;
  readonly context: ChildContext;
  readonly environment: TaskEnvironment;
  readonly loop: Loop;
  send(message: ChildMessage): void;
}

export function createOutputs({
  runtime,
  plan,
  handshakeContext,
  context,
  environment,
  loop,
  send,
}: TaskParts): ChildOutputs {
  const { thisComponentId, thisTaskId } = context;
  const ids = new EdgeIds(runtime.random);
  const outputs = new ChildOutputs(send, thisComponentId, thisTaskId, environment.remote, ids, loop);
  const streams = plan.components.get(thisComponentId)?.streams ?? [];
  outputs.connect(
    streams.map((info) => new OutStream(info, [], findDirectTargets(plan, handshakeContext, info.streamId))),
  );
  return outputs;
}
