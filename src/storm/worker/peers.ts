/**
 * Connects the tasks of this worker to the transport. It maps tasks to workers, sends and receives tuples, and handles
 * back-pressure in both directions. Tuples for a task of another worker wait while that task is under pressure, or
 * while its worker's outbox is full. The main thread has two instances, one for other workers and one for its
 * additional threads, which forward tuples and back-pressure to each other.
 */
import { defineError, pluralize, type StormLabError } from "../../platform/base/index.ts";
import {
  type ExtraAnchor,
  lateEdgeHi,
  type RemoteOutlet,
  Root,
  type TaskRunner,
  TaskTuple,
  type TopologyPlan,
} from "../executor/index.ts";
import type { Origin } from "../topology/index.ts";
import type { AddressedTuple, Endpoint, TransportHandlers } from "../transport/index.ts";
import type { TasksByWorker } from "./tasks-by-worker.ts";
import type { WorkerListener } from "./worker-options.ts";

/** The root and edge ids of each additional tree: rootHi, rootLo, edgeHi, edgeLo … */
type ExtraAnchors = NonNullable<AddressedTuple["more"]>;

/** Means that no other worker has the task. */
const noWorker = -1;
/** Means that the task is on this side of the transport. */
const here = -2;

export class Peers implements RemoteOutlet, TransportHandlers {
  endpoint: Endpoint | null = null;
  sending = false;
  /** The workers from which any message has been received. */
  readonly present = new Set<number>();
  readonly #worker: number;
  readonly #plan: TopologyPlan;
  readonly #runner: () => TaskRunner;
  readonly #listener: Pick<WorkerListener, "onProblem" | "onPeerUp">;
  /** The worker of each task, by task id. */
  readonly workerOfTask: Int32Array;
  #tasksOfWorker: TasksByWorker = new Map();
  readonly #pressed = new Map<number, ReadonlySet<number>>();
  readonly #congested = new Set<number>();
  /** The local tasks whose queues are full. */
  readonly #ownPressure = new Set<number>();
  /** Tuples of one tree usually follow each other. They share this root, so that their acks can be combined. */
  #lastRoot = new Root(0, 0);
  #strays = 0;
  #bridged: Peers | null = null;

  constructor(
    worker: number,
    assignment: TasksByWorker,
    plan: TopologyPlan,
    runner: () => TaskRunner,
    listener: Pick<WorkerListener, "onProblem" | "onPeerUp">,
  ) {
    this.#worker = worker;
    this.#plan = plan;
    this.#runner = runner;
    this.#listener = listener;
    this.workerOfTask = new Int32Array(plan.componentOfTask.length + 1).fill(noWorker);
    this.#setRoutes(assignment);
  }

  /** Starts forwarding tuples and back-pressure between this instance and `threads`, including the current pressure. */
  bridge(threads: Peers): void {
    this.#bridged = threads;
    threads.#bridged = this;
    const held = [...this.workerOfTask.keys()].filter((taskId) => this.#isHeld(taskId));
    threads.reportOwnPressure([...this.#ownPressure, ...held], true);
  }

  /** Sends tuples by this assignment from now on. All its workers must be connected. */
  reroute(assignment: TasksByWorker): void {
    const before = this.workerOfTask.slice();
    this.#setRoutes(assignment);
    for (const [taskId, peer] of this.workerOfTask.entries()) if (peer !== before[taskId]) this.#updateHeld(taskId);
  }

  /** Removes a worker that has left the topology. No task may still be routed to it. */
  forget(peer: number): void {
    this.present.delete(peer);
    this.#pressed.delete(peer);
    this.#congested.delete(peer);
  }

  send(tuple: TaskTuple): void {
    const peer = this.workerOfTask[tuple.targetTask] as number;
    const { root } = tuple;
    const endpoint = this.endpoint;
    if (endpoint === null || peer === noWorker) return;
    this.sending = true;
    if (peer === here) {
      this.#bridged?.send(tuple);
      return;
    }
    if (tuple.stream.acks) {
      sendAck(endpoint, peer, tuple);
      return;
    }
    endpoint.send(peer, {
      targetTask: tuple.targetTask,
      sourceTask: tuple.sourceTask,
      stream: tuple.stream.index,
      rootHi: root === null ? 0 : root.hi,
      rootLo: root === null ? 0 : root.lo,
      edgeHi: tuple.edgeHi,
      edgeLo: tuple.edgeLo,
      more: tuple.more === null ? null : flatten(tuple.more),
      values: tuple.stream.hasOrigins ? [...tuple.values, tuple.origin ?? null] : tuple.values,
    });
  }

  flush(): void {
    this.sending = false;
    this.endpoint?.flush();
    this.#bridged?.endpoint?.flush();
  }

  getLoad = (taskId: number): number => (this.#isHeld(taskId) ? 1 : 0);

  onTuple({ targetTask, sourceTask, stream, rootHi, rootLo, edgeHi, edgeLo, more, values }: AddressedTuple): void {
    const info = this.#plan.streams[stream];
    if (info === undefined) {
      this.#reportStray(targetTask);
      return;
    }
    const root = info.acks || (rootHi === 0 && rootLo === 0) ? null : this.#getRoot(rootHi, rootLo, edgeHi);
    const tuple = info.acks
      ? new TaskTuple([rootHi, rootLo, edgeHi, edgeLo, sourceTask], info, sourceTask, targetTask, null, 0, 0)
      : new TaskTuple(values, info, sourceTask, targetTask, root, edgeHi, edgeLo);
    if (info.hasOrigins) tuple.origin = ((values as unknown[]).pop() as Origin | null) ?? undefined;
    if (more !== null) tuple.more = unflatten(more);
    if (!this.#runner().receive(tuple)) this.#forward(tuple);
  }

  onPressure(peer: number, tasks: readonly number[]): void {
    const before = this.#pressed.get(peer) ?? new Set<number>();
    const now = new Set(tasks);
    this.#pressed.set(peer, now);
    for (const taskId of before) if (!now.has(taskId)) this.#updateHeld(taskId);
    for (const taskId of now) if (!before.has(taskId)) this.#updateHeld(taskId);
  }

  onCongestion(peer: number, congested: boolean): void {
    if (congested) this.#congested.add(peer);
    else this.#congested.delete(peer);
    for (const taskId of this.#tasksOfWorker.get(peer) ?? []) this.#updateHeld(taskId);
  }

  onPeerUp(peer: number): void {
    this.present.add(peer);
    this.#listener.onPeerUp?.(peer);
  }

  onFramesLost(peer: number, frames: number): void {
    this.onProblem(framesLostError(frames, peer));
  }

  onProblem(error: StormLabError): void {
    this.#listener.onProblem(error);
  }

  reportPressure(taskIds: readonly number[], full: boolean): void {
    this.reportOwnPressure(taskIds, full);
    this.#bridged?.reportOwnPressure(taskIds, full);
  }

  reportOwnPressure(taskIds: readonly number[], full: boolean): void {
    for (const taskId of taskIds) {
      if (full) this.#ownPressure.add(taskId);
      else this.#ownPressure.delete(taskId);
    }
    this.endpoint?.sendPressure([...this.#ownPressure]);
  }

  #setRoutes(assignment: TasksByWorker): void {
    this.#tasksOfWorker = assignment;
    this.workerOfTask.fill(noWorker);
    for (const [peer, tasks] of assignment) {
      for (const taskId of tasks) this.workerOfTask[taskId] = peer === this.#worker ? here : peer;
    }
  }

  #updateHeld(taskId: number): void {
    if (this.workerOfTask[taskId] === here) return;
    const isHeld = this.#isHeld(taskId);
    this.#runner().setHeld(taskId, isHeld);
    this.#bridged?.reportOwnPressure([taskId], isHeld);
  }

  /** Forwards a tuple, and makes sure that it is flushed at the end of the next turn. */
  #forward(tuple: TaskTuple): void {
    if (this.#bridged === null || (this.#bridged.workerOfTask[tuple.targetTask] ?? noWorker) < 0) {
      this.#reportStray(tuple.targetTask);
      return;
    }
    this.#bridged.send(tuple);
    this.#runner().loop.wake();
  }

  #isHeld(taskId: number): boolean {
    const peer = this.workerOfTask[taskId];
    if (peer === undefined || peer < 0) return false;
    return this.#congested.has(peer) || this.#pressed.get(peer)?.has(taskId) === true;
  }

  /** Reports the 1st, 2nd, 4th, 8th … tuple for a task that is not here. */
  #reportStray(taskId: number): void {
    const strays = ++this.#strays;
    if ((strays & (strays - 1)) === 0) this.onProblem(strayTuplesError(taskId, strays));
  }

  #getRoot(hi: number, lo: number, edgeHi: number): Root {
    if (edgeHi === lateEdgeHi) return new Root(hi, lo, true);
    if (this.#lastRoot.hi !== hi || this.#lastRoot.lo !== lo) this.#lastRoot = new Root(hi, lo);
    return this.#lastRoot;
  }
}

const noValues: readonly unknown[] = [];

/**
 * Sends an acker message without values: the root id and the XOR travel in the tuple's root and edge fields. For an
 * init, the spout's task id is the tuple's source task.
 */
function sendAck(endpoint: Endpoint, peer: number, { targetTask, sourceTask, stream, values }: TaskTuple): void {
  const numbers = values as readonly number[];
  const xorHi = numbers.length > 2 ? (numbers[2] as number) : 0;
  const xorLo = numbers.length > 3 ? (numbers[3] as number) : 0;
  endpoint.send(peer, {
    targetTask,
    sourceTask,
    stream: stream.index,
    rootHi: numbers[0] as number,
    rootLo: numbers[1] as number,
    edgeHi: xorHi,
    edgeLo: xorLo,
    more: null,
    values: noValues,
  });
}

const strayTuplesError = defineError({
  code: "SL-TUPLES-STRAY",
  meaning: {
    en: "Tuples arrived for tasks that this worker does not run, because another worker has not received the new assignment yet.",
    zh: "当前 worker 收到了发往其他 worker 上 task 的 tuple，因为发送方尚未收到新的分配。",
  },
  hint: {
    en: "no action is needed: tracked tuples will time out and be replayed by their spout",
    zh: "无需处理：被跟踪的 tuple 超时后会由 spout 重发",
  },
  describe: (taskId: number, count: number) => ({
    what: {
      en: `dropped ${pluralize(count, "tuple")} so far for tasks that this worker does not run (most recently task ${taskId})`,
      zh: `目前已丢弃 ${count} 个目标 task 不在当前 worker 上的 tuple（最近一个发往 task ${taskId}）`,
    },
    why: {
      en: "the task has moved, but the sending worker has not received the new assignment yet",
      zh: "task 已迁移，但发送方 worker 尚未收到新的分配",
    },
  }),
});

function flatten(more: readonly ExtraAnchor[]): ExtraAnchors {
  return more.flatMap(({ root, edgeHi, edgeLo }) => [root.hi, root.lo, edgeHi, edgeLo]);
}

function unflatten(more: ExtraAnchors): ExtraAnchor[] {
  const anchors: ExtraAnchor[] = [];
  for (let i = 0; i + 3 < more.length; i += 4) {
    const root = new Root(more[i] ?? 0, more[i + 1] ?? 0, more[i + 2] === lateEdgeHi);
    anchors.push({ root, edgeHi: more[i + 2] ?? 0, edgeLo: more[i + 3] ?? 0 });
  }
  return anchors;
}

const framesLostError = defineError({
  code: "SL-FRAMES-LOST",
  meaning: {
    en: "Tuple frames sent by another worker did not arrive, because that worker crashed or the network between the workers failed.",
    zh: "另一个 worker 发送的部分 tuple 未能送达：该 worker 已崩溃，或 worker 之间的网络中断。",
  },
  hint: {
    en: "no action is needed: tracked tuples will time out and be replayed by their spout",
    zh: "无需处理：被跟踪的 tuple 超时后会由 spout 重发",
  },
  describe: (frames: number, peer: number) => ({
    what: {
      en: `${pluralize(frames, "frame")} of tuples from worker ${peer} ${frames === 1 ? "was" : "were"} lost`,
      zh: `来自 worker ${peer} 的 ${frames} 帧 tuple 丢失了`,
    },
    why: {
      en: "the sending worker or the network failed before the tuples arrived",
      zh: "tuple 送达之前，发送方 worker 或网络发生了故障",
    },
  }),
});
