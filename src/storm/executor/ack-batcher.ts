/**
 * Batches this worker's messages to the ackers until the end of a scheduler turn. The XORs for a root accumulate in the
 * root object, which is safe because XOR is associative and commutative. A flush sends one value per root: an init if
 * the root is new to the acker, otherwise an ack. An init of 0 means that the tree is already complete, so the acker is
 * bypassed and the local spout is notified directly.
 */

import type { Target } from "./groupings.ts";
import type { Loop } from "./loop.ts";
import type { RemoteTasks } from "./outputs.ts";
import { ackAck, ackFail, ackInit, ackResetTimeout, type StreamInfo } from "./plan.ts";
import { hasLateRoot, type Root, TaskTuple } from "./tuple.ts";

/** The streams on which a component talks to the ackers. */
export type AckStreams = Readonly<ReturnType<typeof findAckStreams>>;

export function findAckStreams(streams: readonly StreamInfo[]) {
  const find = (streamId: string) => streams.find((stream) => stream.streamId === streamId);
  return { init: find(ackInit), ack: find(ackAck), fail: find(ackFail), resetTimeout: find(ackResetTimeout) };
}

type Anchored = Pick<TaskTuple, "root" | "more">;

export class AckBatcher {
  #ackers: readonly Target[] = [];
  /** Indexes of the ackers in this worker. The list is empty unless there are also ackers elsewhere. */
  #near: readonly number[] = [];
  readonly #remote: RemoteTasks;
  readonly #loop: Loop;
  /** The ack streams by task id, because each XOR is sent on behalf of a task. */
  readonly #streamsOfTask: Array<AckStreams | undefined> = [];
  #dirty: Root[] = [];
  /** Called with a root whose whole tree was processed before the acker was told of it. */
  readonly #complete: (root: Root) => void;

  constructor(remote: RemoteTasks, loop: Loop, complete: (root: Root) => void) {
    this.#complete = complete;
    this.#remote = remote;
    this.#loop = loop;
  }

  /** Called once, when all queues of the worker exist. */
  setAckers(ackers: readonly Target[]): void {
    this.#ackers = ackers;
    const near = ackers.flatMap(({ queue }, index) => (queue === null ? [] : [index]));
    this.#near = near.length < ackers.length ? near : [];
  }

  /**
   * Adjusts the random low half of a new root id so that the id hashes to an acker in this worker, if there is one.
   * Inits and completions then avoid the network. This costs only log₂(ackers / local ackers) of the 64 random bits,
   * and needs no coordination with other workers.
   */
  chooseLowHalf(hi: number, lo: number): number {
    const near = this.#near;
    if (near.length === 0) return lo;
    const { length } = this.#ackers;
    const index = chooseAcker(hi, lo, length);
    if (this.#ackers[index]?.queue !== null) return lo;
    const hash = hashRoot(hi, lo) - index + (near[index % near.length] as number);
    // Keep the hash within 32 bits, and the id nonzero. Shifting the hash by `length` selects the same acker.
    if (hash > 0xffffffff) return hi ^ (hash - length);
    return hi ^ (hash === 0 ? length : hash);
  }

  addTask(taskId: number, streams: AckStreams): void {
    this.#streamsOfTask[taskId] = streams;
  }

  /** Starts a new root of a spout task. The first flush sends the init, even if the tuple went to no task at all. */
  start(root: Root, spoutTask: number): void {
    root.spoutTask = spoutTask;
    root.needsInit = true;
    this.#mark(root, spoutTask);
  }

  ack(tuple: TaskTuple, taskId: number): void {
    const { root } = tuple;
    if (root === null) return;
    root.fold(tuple.edgeHi, tuple.edgeLo);
    if (!root.dirty) this.#mark(root, taskId);
    if (tuple.more === null) return;
    for (const anchor of tuple.more) {
      anchor.root.fold(anchor.edgeHi, anchor.edgeLo);
      if (!anchor.root.dirty) this.#mark(anchor.root, taskId);
    }
  }

  /**
   * Call before a tuple is acked or failed a second time. The acker must receive the two identical XORs in separate
   * messages, so that, as in Storm, the tree completes after the first ack or never.
   */
  prepareRepeat(): void {
    this.flush();
  }

  fail(tuple: TaskTuple, taskId: number): void {
    // If the tuple was anchored after its anchor's ack, send that ack first: as in Storm, it may complete the tree.
    if (hasLateRoot(tuple)) this.flush();
    this.#sendForEachRoot(tuple, taskId, "fail");
  }

  resetTimeout(tuple: Anchored, taskId: number): void {
    this.#sendForEachRoot(tuple, taskId, "resetTimeout");
  }

  /** True if `flush` has something to send. */
  get pending(): boolean {
    return this.#dirty.length > 0;
  }

  flush(): void {
    // Loop, because completing the tree of a window's results adds acks to other trees.
    while (this.#dirty.length > 0) {
      const roots = this.#dirty;
      this.#dirty = [];
      for (let i = 0; i < roots.length; i++) this.#send(roots[i] as Root);
    }
  }

  #mark(root: Root, taskId: number): void {
    root.dirty = true;
    root.sender = taskId;
    this.#dirty.push(root);
    if (root.isLate) this.flush();
    if (this.#loop.idle) this.#loop.wake();
  }

  #send(root: Root): void {
    const { hi, lo, xorHi, xorLo, spoutTask, needsInit } = root;
    root.dirty = false;
    root.xorHi = 0;
    root.xorLo = 0;
    root.needsInit = false;
    const isComplete = xorHi === 0 && xorLo === 0;
    if (!needsInit) {
      if (!isComplete) this.#emit(root, root.sender, this.#streamsOfTask[root.sender]?.ack, [hi, lo, xorHi, xorLo]);
    } else if (isComplete) this.#complete(root);
    else this.#emit(root, spoutTask, this.#streamsOfTask[spoutTask]?.init, [hi, lo, xorHi, xorLo, spoutTask]);
  }

  #sendForEachRoot(tuple: Anchored, taskId: number, what: "fail" | "resetTimeout"): void {
    if (tuple.root === null) return;
    const stream = this.#streamsOfTask[taskId]?.[what];
    this.#emit(tuple.root, taskId, stream, [tuple.root.hi, tuple.root.lo]);
    for (const { root } of tuple.more ?? []) this.#emit(root, taskId, stream, [root.hi, root.lo]);
  }

  /** All messages about a root go to one acker, by fields grouping on the root. */
  #emit(root: Root, taskId: number, stream: StreamInfo | undefined, values: readonly unknown[]): void {
    const { length } = this.#ackers;
    const target = this.#ackers[length === 1 ? 0 : chooseAcker(root.hi, root.lo, length)];
    // Without ackers no tuple is tracked, so no root exists.
    if (stream === undefined || target === undefined) return;
    const tuple = new TaskTuple(values, stream, taskId, target.taskId, null, 0, 0);
    if (target.queue !== null) target.queue.push(tuple);
    else this.#remote.send(tuple);
  }
}

/** Fields grouping on the root. All workers compute the same index. */
function chooseAcker(hi: number, lo: number, ackers: number): number {
  return hashRoot(hi, lo) % ackers;
}

function hashRoot(hi: number, lo: number): number {
  return (hi ^ lo) >>> 0;
}
