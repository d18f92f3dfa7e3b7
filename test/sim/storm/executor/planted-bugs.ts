/** Deliberate worker bugs. The test plants each one in the running code, and the simulation must detect it. */

import { AckBatcher } from "../../../../src/storm/executor/ack-batcher.ts";
import { Acker } from "../../../../src/storm/executor/acker.ts";
import { ExecutorQueue } from "../../../../src/storm/executor/executor-queue.ts";
import { TaskOutputs } from "../../../../src/storm/executor/outputs.ts";
import { SpoutTask } from "../../../../src/storm/executor/spout-task.ts";
import type { TaskTuple } from "../../../../src/storm/executor/tuple.ts";

export interface PlantedBug {
  readonly name: string;
  /** Whether only faults make the bug visible. */
  readonly faults: boolean;
  /** Puts the bug into the code, and returns a function that removes it. */
  readonly plant: () => () => void;
}

export const plantedBugs: readonly PlantedBug[] = [
  { name: "an acker that drops fails", faults: false, plant: () => replace(Acker, "execute", withoutFails) },
  {
    name: "an acker that acks a failed tuple tree",
    faults: false,
    plant: () => replace(Acker, "execute", treatFailsAsAcks),
  },
  {
    name: "a queue that drops a tuple when it is full",
    faults: false,
    plant: () => replace(ExecutorQueue, "push", dropTuples),
  },
  {
    name: "acks that omit the ids of child tuples",
    faults: false,
    plant: () => replace(TaskOutputs, "emitAnchored", withoutChildren),
  },
  {
    name: "acks that reach only the first tuple tree",
    faults: false,
    plant: () => replace(AckBatcher, "ack", ackFirstTreeOnly),
  },
  {
    name: "emits that are anchored only to the first anchor",
    faults: true,
    plant: () => replace(TaskOutputs, "emitMultiAnchored", toTheFirst),
  },
  { name: "a spout without time-outs", faults: true, plant: () => replace(SpoutTask, "receive", withoutTicks) },
];

type Class<T> = { readonly prototype: T };
type Method<T, K extends keyof T> = T[K] extends (...args: infer A) => infer R ? (this: T, ...args: A) => R : never;

function replace<T, K extends keyof T>(of: Class<T>, name: K, wrap: (inner: Method<T, K>) => Method<T, K>): () => void {
  const inner = of.prototype[name];
  of.prototype[name] = wrap(inner as Method<T, K>) as T[K];
  return () => {
    of.prototype[name] = inner;
  };
}

function withoutFails(inner: Method<Acker, "execute">): Method<Acker, "execute"> {
  return function (tuple) {
    if (tuple.getSourceStreamId() !== "__ack_fail") inner.call(this, tuple);
  };
}

/** Treats the failed tuple and everything below it as acked. */
function treatFailsAsAcks(inner: Method<Acker, "execute">): Method<Acker, "execute"> {
  return function (tuple) {
    const { pending, notifySpout } = this as unknown as {
      pending: { take(hi: unknown, lo: unknown): { spoutTask: number } | undefined };
      notifySpout(task: number, stream: string, hi: unknown, lo: unknown, ms: number): void;
    };
    if (tuple.getSourceStreamId() !== "__ack_fail") return inner.call(this, tuple);
    const [hi, lo] = tuple.getValues();
    const entry = pending.take(hi, lo);
    if (entry !== undefined) notifySpout.call(this, entry.spoutTask, "__ack_ack", hi, lo, 0);
  };
}

function dropTuples(inner: Method<ExecutorQueue, "push">): Method<ExecutorQueue, "push"> {
  return function (tuple) {
    if (!this.isFull || tuple.stream.system) inner.call(this, tuple);
  };
}

function withoutChildren(inner: Method<TaskOutputs, "emitAnchored">): Method<TaskOutputs, "emitAnchored"> {
  return function (out, values, anchor) {
    const { root } = anchor;
    const hi = root?.xorHi ?? 0;
    const lo = root?.xorLo ?? 0;
    const tasks = inner.call(this, out, values, anchor);
    if (root !== null) Object.assign(root, { xorHi: hi, xorLo: lo });
    return tasks;
  };
}

function ackFirstTreeOnly(inner: Method<AckBatcher, "ack">): Method<AckBatcher, "ack"> {
  return function (tuple, taskId) {
    tuple.more = null;
    inner.call(this, tuple, taskId);
  };
}

function toTheFirst(_inner: Method<TaskOutputs, "emitMultiAnchored">): Method<TaskOutputs, "emitMultiAnchored"> {
  return function (out, values, anchors) {
    return this.emitAnchored(out, values, anchors[0] as TaskTuple);
  };
}

function withoutTicks(inner: Method<SpoutTask, "receive">): Method<SpoutTask, "receive"> {
  return function (tuple) {
    if (tuple.stream.streamId !== "__tick") inner.call(this, tuple);
  };
}
