/**
 * The emit path of one task. It validates the values, routes them, creates the tuples, and enqueues them or passes them
 * to the transport. It allocates no promise or closure per tuple.
 */

import type { TaskHook } from "../topology/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import { Edges } from "./edges.ts";
import {
  directEmitError,
  emitClosedError,
  plainEmitError,
  unknownStreamError,
  wrongValuesError,
} from "./emit-errors.ts";
import type { LoadLookup, Route, Target } from "./groupings.ts";
import type { Loop } from "./loop.ts";
import type { StreamInfo } from "./plan.ts";
import { SpoutStats } from "./stats.ts";
import { hasLateRoot, lateEdgeHi, Root, TaskTuple } from "./tuple.ts";
import type { TupleTracer } from "./tuple-tracer.ts";

/** Accepts tuples for tasks of other workers. They are sent at the end of the turn. */
export interface RemoteTasks {
  send(tuple: TaskTuple): void;
}

/** The connection to the other workers. */
export interface RemoteOutlet extends RemoteTasks {
  /** True if something was sent since the last flush. */
  readonly sending: boolean;
  /** Transmits the buffered tuples. Called at the end of a turn. */
  flush(): void;
  /** The last known load of a task in another worker, from 0 to 1. */
  getLoad: LoadLookup;
}

/** One stream that the task may emit to. */
export class OutStream {
  readonly info: StreamInfo;
  readonly routes: readonly Route[];
  /** The targets that subscribe by direct grouping. */
  readonly directTargets: ReadonlyMap<number, Target>;
  emitted = 0;
  /** The total number of deliveries minus the number of emits. */
  #further = 0;
  /** Counters of a spout's tracked tuples on this stream. */
  readonly tracked = new SpoutStats();
  /** The only route, if it always picks a single target and emits are not observed. This is the fastest path. */
  sole: Route | null;
  /** Set while emits are sampled for their values. See emit-watch.ts. */
  watch: ((values: readonly unknown[]) => void) | null = null;
  readonly #only: Route | null;
  readonly #width: number;

  constructor(info: StreamInfo, routes: readonly Route[], directTargets: ReadonlyMap<number, Target>) {
    this.info = info;
    this.routes = routes;
    this.#only = routes.length === 1 && routes[0]?.single ? (routes[0] as Route) : null;
    this.sole = this.#only;
    this.directTargets = directTargets;
    this.#width = info.fields.size;
  }

  get transferred(): number {
    return this.emitted + this.#further;
  }

  /** Sets whether emits are observed, which disables the fast path. */
  setObserved(isListened: boolean): void {
    this.sole = isListened ? null : this.#only;
  }

  /** Counts one emit that went to this number of tasks. */
  countEmit(tasks: number): void {
    this.#further += tasks - 1;
  }

  /** Throws SL-EMIT-DIRECT if a bolt subscribes by direct grouping. It would never get the tuple of a plain `emit`. */
  checkNotDirect(): void {
    if (this.sole === null && this.directTargets.size > 0) throw plainEmitError(this.info);
  }

  /** Called before each emit of the user. Throws SL-EMIT-VALUES. */
  check(values: readonly unknown[]): void {
    const width = this.#width;
    if (!Array.isArray(values) || values.length !== width) throw wrongValuesError(this.info, values);
    for (let i = 0; i < width; i++) if (values[i] === undefined) throw wrongValuesError(this.info, values);
    if (this.watch !== null) this.watch(values);
  }
}

/** Called with every emit of a task. */
export type EmitSampler = (outputs: TaskOutputs, values: readonly unknown[]) => void;

const noTasks: readonly number[] = Object.freeze([]);
const noAnchors: readonly TaskTuple[] = Object.freeze([]);

export class TaskOutputs {
  readonly taskId: number;
  streams: ReadonlyMap<string, OutStream> = new Map();
  #hooks: readonly TaskHook[] = [];
  #sampler: EmitSampler | null = null;
  /** The message id of the spout's current emit. It is set only while emits are sampled. */
  messageId: unknown = null;
  /** Null if tracing is off. */
  tracer: TupleTracer | null = null;
  /** Called before sending a tuple whose anchor is already acked or failed. */
  onEmitAfterAck: () => void = () => {};
  /** The stream "default". Null means that there is none, or `close` was called. */
  #defaultStream: OutStream | null = null;
  readonly #remote: RemoteTasks;
  readonly #ids: EdgeIds;
  readonly #loop: Loop;
  #closed = false;

  constructor(taskId: number, remote: RemoteTasks, ids: EdgeIds, loop: Loop) {
    this.taskId = taskId;
    this.#remote = remote;
    this.#ids = ids;
    this.#loop = loop;
  }

  /** Called once, when all queues of the worker exist. */
  connect(streams: readonly OutStream[]): void {
    this.streams = new Map(streams.map((stream) => [stream.info.streamId, stream]));
    this.#defaultStream = this.streams.get("default") ?? null;
  }

  /** Sets the hooks that are called for every emit. */
  setHooks(hooks: readonly TaskHook[]): void {
    this.#hooks = hooks;
    this.#listen();
  }

  /** Sets the emit sampler. Null turns sampling off. */
  sampleBy(sampler: EmitSampler | null): void {
    this.#sampler = sampler;
    this.#listen();
  }

  get sampled(): boolean {
    return this.#sampler !== null;
  }

  /** After this call, every emit throws SL-EMIT-CLOSED. */
  close(): void {
    this.#closed = true;
    this.#defaultStream = null;
  }

  /** Throws SL-EMIT-STREAM and SL-EMIT-CLOSED. */
  stream(streamId: string | null): OutStream {
    if (streamId === null && this.#defaultStream !== null) return this.#defaultStream;
    return this.#resolveStream(streamId ?? "default");
  }

  emitUntracked(out: OutStream, values: readonly unknown[]): readonly number[] {
    const { sole } = out;
    out.emitted++;
    if (sole !== null) {
      const target = sole.targets[sole.pick(values)] as Target;
      this.deliver(target, new TaskTuple(values, out.info, this.taskId, target.taskId, null, 0, 0));
      return target.only;
    }
    return this.#toEach(
      out,
      values,
      (target) => new TaskTuple(values, out.info, this.taskId, target.taskId, null, 0, 0),
    );
  }

  /**
   * Emits a root's first tuples. Their edge ids accumulate in the root, for the init that is later sent to the acker.
   */
  emitRoot(out: OutStream, values: readonly unknown[], root: Root): readonly number[] {
    const { sole } = out;
    out.emitted++;
    if (sole !== null) {
      const target = sole.targets[sole.pick(values)] as Target;
      this.deliver(target, this.#createRootTuple(out, values, root, target));
      return target.only;
    }
    return this.#toEach(out, values, (target) => this.#createRootTuple(out, values, root, target));
  }

  emitRootTo(out: OutStream, values: readonly unknown[], root: Root, target: Target): void {
    out.emitted++;
    this.deliver(target, this.#createRootTuple(out, values, root, target));
    this.#notifyEmit(out, values, target.only);
  }

  emitAnchored(out: OutStream, values: readonly unknown[], anchor: TaskTuple): readonly number[] {
    if (anchor.root === null) return this.emitUntracked(out, values);
    const { sole } = out;
    out.emitted++;
    if (sole !== null) {
      const target = sole.targets[sole.pick(values)] as Target;
      this.deliver(target, this.#createChild(out, values, anchor, target));
      return target.only;
    }
    return this.#toEach(out, values, (target) => this.#createChild(out, values, anchor, target));
  }

  emitMultiAnchored(out: OutStream, values: readonly unknown[], anchors: readonly TaskTuple[]): readonly number[] {
    out.emitted++;
    return this.#toEach(out, values, (target) => this.createMultiChild(out.info, values, anchors, target.taskId));
  }

  emitDirectUntracked(out: OutStream, values: readonly unknown[], target: Target): void {
    out.emitted++;
    this.deliver(target, new TaskTuple(values, out.info, this.taskId, target.taskId, null, 0, 0));
    this.#notifyEmit(out, values, target.only);
  }

  emitDirect(out: OutStream, values: readonly unknown[], anchors: readonly TaskTuple[], target: Target): void {
    out.emitted++;
    this.deliver(target, this.createMultiChild(out.info, values, anchors, target.taskId));
    this.#notifyEmit(out, values, target.only);
  }

  /** Throws SL-EMIT-DIRECT. */
  getDirectTarget(out: OutStream, taskId: number): Target {
    const target = out.directTargets.get(taskId);
    if (target === undefined) throw directEmitError(out.info, out.directTargets.keys(), taskId);
    return target;
  }

  #resolveStream(streamId: string): OutStream {
    if (this.#closed) throw emitClosedError(this.taskId);
    const stream = this.streams.get(streamId);
    if (stream === undefined) throw unknownStreamError(streamId, [...this.streams.keys()]);
    return stream;
  }

  protected deliver(target: Target, tuple: TaskTuple): void {
    if (target.queue !== null) {
      target.queue.push(tuple);
      return;
    }
    this.#remote.send(tuple);
    if (this.#loop.idle) this.#loop.wake();
  }

  #createRootTuple(out: OutStream, values: readonly unknown[], root: Root, target: Target): TaskTuple {
    const ids = this.#ids;
    ids.next();
    root.fold(ids.hi, ids.lo);
    const tuple = new TaskTuple(values, out.info, this.taskId, target.taskId, root, ids.hi, ids.lo);
    if (this.tracer !== null && root.isMarked) this.tracer.traceEmit(tuple, noAnchors);
    return tuple;
  }

  #createChild(out: OutStream, values: readonly unknown[], anchor: TaskTuple, target: Target): TaskTuple {
    if (anchor.settled || hasLateRoot(anchor)) return this.createMultiChild(out.info, values, [anchor], target.taskId);
    const ids = this.#ids;
    ids.next();
    this.#addEdge(ids, anchor);
    const tuple = new TaskTuple(values, out.info, this.taskId, target.taskId, anchor.root, ids.hi, ids.lo);
    if (anchor.more !== null) tuple.more = anchor.more.map(({ root }) => ({ root, edgeHi: ids.hi, edgeLo: ids.lo }));
    if (this.tracer !== null && (anchor.root?.isMarked === true || anchor.more !== null))
      this.tracer.traceEmit(tuple, [anchor]);
    return tuple;
  }

  /** Creates a tuple with one edge per anchor, without sending it. */
  createMultiChild(
    stream: StreamInfo,
    values: readonly unknown[],
    anchors: readonly TaskTuple[],
    targetTask: number,
  ): TaskTuple {
    const edges = new Edges();
    for (const anchor of anchors) {
      if (anchor.root === null) continue;
      const ids = this.#ids;
      ids.next();
      const { settled } = anchor;
      if (settled || hasLateRoot(anchor)) ids.hi = lateEdgeHi;
      // If the anchor is already acked or failed, the acker is not told of the edge, as in Storm.
      if (settled) this.onEmitAfterAck();
      else this.#addEdge(ids, anchor);
      edges.add(settled ? toLateRoot(anchor.root) : anchor.root, ids);
      for (const { root } of anchor.more ?? []) edges.add(settled ? toLateRoot(root) : root, ids);
    }
    const [first, ...rest] = edges.all;
    if (first === undefined) return new TaskTuple(values, stream, this.taskId, targetTask, null, 0, 0);
    const tuple = new TaskTuple(values, stream, this.taskId, targetTask, first.root, first.edgeHi, first.edgeLo);
    if (rest.length > 0) tuple.more = rest;
    if (this.tracer !== null && edges.all.some(({ root }) => root.isMarked)) this.tracer.traceEmit(tuple, anchors);
    return tuple;
  }

  /** Adds the edge of a new child tuple to all trees of `anchor`. */
  #addEdge(edge: EdgeIds, anchor: TaskTuple): void {
    anchor.root?.fold(edge.hi, edge.lo);
    if (anchor.more !== null) for (const { root } of anchor.more) root.fold(edge.hi, edge.lo);
  }

  /** The general case: any number of routes, each with one target or a list of targets. */
  #toEach(out: OutStream, values: readonly unknown[], make: (target: Target) => TaskTuple): readonly number[] {
    out.checkNotDirect();
    let tasks: number[] | null = null;
    for (const route of out.routes) {
      const index = route.pick(values);
      const picked = index >= 0 ? [index] : route.picked;
      for (const each of picked) {
        const target = route.targets[each] as Target;
        this.deliver(target, make(target));
        if (tasks === null) tasks = [target.taskId];
        else tasks.push(target.taskId);
      }
    }
    out.countEmit(tasks === null ? 0 : tasks.length);
    this.#notifyEmit(out, values, tasks ?? noTasks);
    return tasks ?? noTasks;
  }

  #listen(): void {
    for (const stream of this.streams.values()) stream.setObserved(this.#hooks.length > 0 || this.#sampler !== null);
  }

  #notifyEmit(out: OutStream, values: readonly unknown[], outTasks: readonly number[]): void {
    if (this.#sampler !== null && !out.info.system) this.#sampler(this, values);
    if (this.#hooks.length === 0) return;
    const info = { values, stream: out.info.streamId, taskId: this.taskId, outTasks };
    for (const hook of this.#hooks) hook.emit?.(info);
  }
}

function toLateRoot({ hi, lo }: Root): Root {
  return new Root(hi, lo, true);
}
