/** Sends a task's emits to the worker as messages. The worker applies the groupings, except for streams routed here. */

import type { ChildMessage } from "../../../platform/wire/multilang/index.ts";
import { ValueTextCodec } from "../../../platform/wire/tuple/index.ts";
import { EdgeIds, type OutStream, type Root, type Target, TaskOutputs, TaskTuple } from "../../executor/index.ts";
import { defaultStreamId, type EmitInfo, type TaskHook } from "../../topology/index.ts";
import { notInHandshakeError } from "./child-context.ts";
import { RootCopies } from "./root-copies.ts";
import { addUntrackedMark } from "./untracked-mark.ts";

/** A tuple received from the worker, which identifies it by `id`. */
export class ChildTuple extends TaskTuple {
  id = "";
  /** False if the tuple is known to be untracked. */
  mayBeTracked = true;
  /** True if a tuple anchored to this one has been sent to a task. */
  hasChildren = false;
  /** The set in `HeldTuples` that contains this tuple, or null once its ack or fail has been sent. */
  holder: Set<ChildTuple> | null = null;

  override getMessageId(): never {
    throw notInHandshakeError({
      en: "a bolt requested the ids of the tuple trees that a tuple belongs to",
      zh: "一个 bolt 查询了 tuple 所属的树的 id",
    });
  }
}

/** Generates the ids of a spout's tuples. A counter is enough, because the worker only echoes them. */
export class RootNumbers extends EdgeIds {
  override next(): void {
    this.lo = (this.lo + 1) | 0;
    if (this.lo === 0) this.hi++;
  }
}

const halfSize = 2 ** 32;

function toRootNumber({ hi, lo }: { readonly hi: number; readonly lo: number }): number {
  return hi * halfSize + (lo >>> 0);
}

export function toRootId(number: number): [hi: number, lo: number] {
  return [Math.floor(number / halfSize), number | 0];
}

type Send = (message: ChildMessage) => void;

export class ChildOutputs extends TaskOutputs {
  readonly copies = new RootCopies();
  /** The streams whose values are sent encoded. */
  readonly encoded = new Set<OutStream>();
  /** The streams whose target tasks are chosen in this process. */
  readonly routed = new Set<OutStream>();
  /** The streams that no bolt reads. */
  readonly unread = new Set<OutStream>();
  readonly #codec = new ValueTextCodec();
  readonly #send: Send;
  readonly #taskIds: readonly number[];
  #emitHooks: readonly TaskHook[] = [];
  /** Emits whose target tasks the worker has not reported yet. Hooks are called when it does. */
  readonly #unanswered: Omit<EmitInfo, "outTasks">[] = [];

  /** `base` contains the constructor arguments of the base class. */
  constructor(send: Send, componentId: string, ...base: ConstructorParameters<typeof TaskOutputs>) {
    super(...base);
    this.#send = send;
    this.#taskIds = createUnknownTaskList(componentId);
  }

  /** Handles the worker's response to an emit that requested its target task ids. */
  onTaskIds(outTasks: readonly number[]): void {
    const emit = this.#unanswered.shift();
    if (emit !== undefined) for (const hook of this.#emitHooks) hook.emit?.({ ...emit, outTasks });
  }

  /** Emits a tracked tuple that no task gets. Storm drops it, and acks `id`. */
  emitToNobody(stream: string, id: number): void {
    this.#send({ command: "emit", need_task_ids: false, stream, task: this.taskId + aboveInt, id, tuple: [] });
  }

  override setHooks(hooks: readonly TaskHook[]): void {
    this.#emitHooks = hooks.filter((hook) => hook.emit !== undefined);
  }

  override emitUntracked(out: OutStream, values: readonly unknown[]): readonly number[] {
    return this.#emit(out, values, { anchors: noAnchors });
  }

  override emitRoot(out: OutStream, values: readonly unknown[], root: Root): readonly number[] {
    return this.#emit(out, values, { id: toRootNumber(root) });
  }

  override emitRootTo(out: OutStream, values: readonly unknown[], root: Root, target: Target): void {
    this.#emitTo(out, values, target, { id: toRootNumber(root) });
  }

  override emitAnchored(out: OutStream, values: readonly unknown[], anchor: TaskTuple): readonly number[] {
    return this.emitMultiAnchored(out, values, [anchor]);
  }

  override emitMultiAnchored(
    out: OutStream,
    values: readonly unknown[],
    anchors: readonly TaskTuple[],
  ): readonly number[] {
    const open = this.#listOpenAnchors(anchors);
    const tasks = this.#emit(out, values, { anchors: open.map(({ id }) => id) });
    const hasTargets = tasks === this.#taskIds ? !this.unread.has(out) : tasks.length > 0;
    if (hasTargets) for (const anchor of open) anchor.hasChildren = true;
    return tasks;
  }

  override emitDirectUntracked(out: OutStream, values: readonly unknown[], target: Target): void {
    this.#emitTo(out, values, target, { anchors: noAnchors });
  }

  override emitDirect(out: OutStream, values: readonly unknown[], anchors: readonly TaskTuple[], target: Target): void {
    const open = this.#listOpenAnchors(anchors);
    this.#emitTo(out, values, target, { anchors: open.map(({ id }) => id) });
    for (const anchor of open) anchor.hasChildren = true;
  }

  /** Omits anchors that Storm has released, which it would reject, and untracked anchors, which have no effect. */
  #listOpenAnchors(anchors: readonly TaskTuple[]): ChildTuple[] {
    if (anchors.some(({ settled }) => settled)) this.onEmitAfterAck();
    return (anchors as readonly ChildTuple[]).filter(
      (each) => each.mayBeTracked && !each.settled && each.holder !== null,
    );
  }

  #emit(out: OutStream, tuple: readonly unknown[], tracked: Tracked): readonly number[] {
    out.checkNotDirect();
    out.emitted++;
    const isRouted = this.routed.has(out);
    if (isRouted && out.routes.length > 0) return this.#emitRouted(out, tuple, tracked);
    const isAwaited = this.#emitHooks.length > 0;
    const { streamId } = out.info;
    const stream = streamId === defaultStreamId ? undefined : streamId;
    // Avoid requesting task ids: each response is an extra message, which `emit` cannot wait for without blocking.
    this.#send({
      command: "emit",
      need_task_ids: isAwaited,
      stream,
      ...tracked,
      tuple: this.#encode(out, tuple, tracked),
    } as ChildMessage);
    if (isAwaited) this.#unanswered.push({ values: tuple, stream: streamId, taskId: this.taskId });
    return isRouted ? [] : this.#taskIds;
  }

  #emitRouted(out: OutStream, values: readonly unknown[], tracked: Tracked): readonly number[] {
    const outTasks = chooseTasks(out, values);
    const tuple = this.#encode(out, values, tracked);
    const { streamId: stream } = out.info;
    out.countEmit(outTasks.length);
    if (tracked.id !== undefined) this.copies.add(tracked.id as number, outTasks.length);
    // If a tracked tuple has no target, address it to the spout itself. Storm then drops it and acks it at once.
    const tasks = outTasks.length === 0 && tracked.id !== undefined ? [this.taskId] : outTasks;
    for (const task of tasks)
      this.#send({ command: "emit", need_task_ids: false, stream, task: task + aboveInt, ...tracked, tuple });
    if (this.#emitHooks.length > 0) this.#notifyLater({ values, stream, taskId: this.taskId, outTasks });
    return outTasks;
  }

  /** Hooks are always notified after a non-direct emit has returned, whether the worker or this process routed it. */
  #notifyLater(info: EmitInfo): void {
    void Promise.resolve().then(() => {
      for (const hook of this.#emitHooks) hook.emit?.(info);
    });
  }

  #encode(out: OutStream, values: readonly unknown[], { anchors }: Tracked): readonly unknown[] {
    if (!this.encoded.has(out)) return values;
    const encoded = this.#codec.encode(values);
    return anchors?.length === 0 ? addUntrackedMark(encoded) : encoded;
  }

  #emitTo(out: OutStream, tuple: readonly unknown[], { taskId: task, only: outTasks }: Target, tracked: Tracked): void {
    out.emitted++;
    const { streamId: stream } = out.info;
    this.#send({
      command: "emit",
      need_task_ids: false,
      stream,
      task: task + aboveInt,
      ...tracked,
      tuple: this.#encode(out, tuple, tracked),
    });
    for (const hook of this.#emitHooks) hook.emit?.({ values: tuple, stream, taskId: this.taskId, outTasks });
  }
}

function chooseTasks({ sole, routes }: OutStream, values: readonly unknown[]): readonly number[] {
  if (sole !== null) return (sole.targets[sole.pick(values)] as Target).only;
  const tasks: number[] = [];
  for (const route of routes) {
    const index = route.pick(values);
    for (const each of index >= 0 ? [index] : route.picked) tasks.push((route.targets[each] as Target).taskId);
  }
  return tasks;
}

/**
 * Added to the task id of a direct emit, so that Java parses it as a Long: an Integer crashes Apache Storm 2.8's
 * worker. All Storm versions use only the lower 32 bits.
 */
const aboveInt = 2 ** 32;

type Tracked = Pick<ChildMessage, "anchors" | "id">;

const noAnchors: readonly string[] = [];

/**
 * `emit` returns this list. Reading it throws, because the task ids are unknown; an empty list would mean that no task
 * got the tuple.
 */
function createUnknownTaskList(componentId: string): readonly number[] {
  return new Proxy<readonly number[]>([], {
    get: (_list, key) => {
      // Allow the properties that are read when the list is awaited or printed.
      if (key === "then" || (typeof key === "symbol" && key !== Symbol.iterator)) return undefined;
      throw notInHandshakeError({
        en: `component "${componentId}" asked which tasks its tuple was sent to`,
        zh: `组件“${componentId}”查询了它的 tuple 发给了哪些 task`,
      });
    },
  });
}
