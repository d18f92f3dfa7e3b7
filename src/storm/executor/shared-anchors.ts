/**
 * Lets the results of a window share their anchors. In Storm each result has an edge in the tree of
 * each tuple of its window, so a window costs results × tuples. Here one hidden tuple has these edges,
 * and the results are the tuples of a new tree, which an acker tracks for this task as for a spout.
 * The hidden tuple is acked when that tree is complete, and failed when it fails. docs/design/trident.md says more.
 */
import { RotatingMap } from "../../platform/base/index.ts";
import { readMessageTimeoutMs } from "../topology/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import type { TaskEnvironment } from "./environment.ts";
import type { TaskOutputs } from "./outputs.ts";
import { ackAck, ackFail, ackResetTimeout } from "./plan.ts";
import { removeMark } from "./root-mark.ts";
import type { TaskContext } from "./task-context.ts";
import { hasLateRoot, Root, TaskTuple } from "./tuple.ts";

/** With fewer anchors than this, direct anchoring is cheaper than the extra acker messages. */
const sharedAnchorsMin = 32;

/** Matches the acker's bucket count, so that a tree expires in the acker first. */
const bucketCount = 3;

export class SharedAnchors {
  readonly #taskId: number;
  readonly #outputs: TaskOutputs;
  readonly #ids: EdgeIds;
  readonly #environment: TaskEnvironment;
  /** Infinity if trees do not time out. */
  readonly #timeoutMs: number;
  /** The hidden tuples, by the roots of their results. */
  readonly #hidden = new RotatingMap<TaskTuple>(bucketCount);
  #rotatedMs: number;
  /**
   * The anchors that the current emits share. `#resolved` is the list used in their place, created on the first emit.
   */
  #list: readonly TaskTuple[] | null = null;
  #resolved: readonly TaskTuple[] | null = null;
  /** The first tuple of the results' tree. The tree stays open until it is acked. */
  #parent: TaskTuple | null = null;

  constructor({ thisTaskId, conf }: TaskContext, outputs: TaskOutputs, ids: EdgeIds, environment: TaskEnvironment) {
    this.#taskId = thisTaskId;
    this.#outputs = outputs;
    this.#ids = ids;
    this.#environment = environment;
    this.#timeoutMs = readMessageTimeoutMs(conf);
    this.#rotatedMs = environment.nowMs();
  }

  /** Implements `SystemContext.shareAnchors`. */
  share(list: readonly TaskTuple[] | null): void {
    if (list === this.#list) return;
    if (this.#parent !== null) this.#environment.acks.ack(this.#parent, this.#taskId);
    this.#parent = null;
    this.#resolved = null;
    this.#list = list;
  }

  /** Returns the anchors that an emit gets in place of `anchors`. */
  resolve(anchors: readonly TaskTuple[]): readonly TaskTuple[] {
    if (anchors !== this.#list || anchors.length < sharedAnchorsMin) return anchors;
    this.#resolved ??= this.#replace(anchors);
    return this.#resolved;
  }

  /** Handles a message from an acker. */
  receive({ stream: { streamId }, values }: TaskTuple): void {
    const [hi, lo] = values as readonly [number, number];
    const hidden = this.#hidden.get(hi, lo);
    if (hidden === undefined) return;
    const { acks } = this.#environment;
    if (streamId === ackAck) this.complete(hi, lo);
    if (streamId === ackFail) {
      this.#hidden.take(hi, lo);
      acks.fail(hidden, this.#taskId);
    }
    if (streamId === ackResetTimeout) {
      this.#hidden.renew(hi, lo);
      acks.resetTimeout(hidden, this.#taskId);
    }
  }

  /** Called when all results below this root are acked. */
  complete(hi: number, lo: number): void {
    const hidden = this.#hidden.take(hi, lo);
    if (hidden !== undefined) this.#environment.acks.ack(hidden, this.#taskId);
  }

  #replace(anchors: readonly TaskTuple[]): readonly TaskTuple[] {
    const shared: TaskTuple[] = [];
    const own: TaskTuple[] = [];
    for (const anchor of anchors) if (anchor.root !== null) (needsOwnEdge(anchor) ? own : shared).push(anchor);
    const [first] = shared;
    if (first === undefined || shared.length < sharedAnchorsMin) return anchors.filter(({ root }) => root !== null);
    const taskId = this.#taskId;
    const ids = this.#ids;
    const { acks } = this.#environment;
    ids.next();
    const hi = removeMark(ids.hi);
    const root = new Root(hi, acks.chooseLowHalf(hi, ids.lo));
    this.#forgetTimedOut();
    this.#hidden.set(root.hi, root.lo, this.#outputs.createMultiChild(first.stream, [], shared, taskId));
    ids.next();
    root.fold(ids.hi, ids.lo);
    acks.start(root, taskId);
    this.#parent = new TaskTuple([], first.stream, taskId, taskId, root, ids.hi, ids.lo);
    return [this.#parent, ...own];
  }

  /**
   * Forgets timed-out trees, because the acker sends no message if a result is lost. The window's tuples need not be
   * failed here, because their spouts time them out.
   */
  #forgetTimedOut(): void {
    const nowMs = this.#environment.nowMs();
    if (nowMs - this.#rotatedMs < this.#timeoutMs) return;
    this.#rotatedMs = nowMs;
    this.#hidden.rotate();
  }
}

/**
 * Returns true if an anchor cannot be shared. A traced anchor needs its own edge so that the results appear in its
 * trace. An anchor that is already acked or failed needs one so that emitting after the ack behaves as in Storm.
 */
function needsOwnEdge(anchor: TaskTuple): boolean {
  const isFollowed = anchor.root?.isMarked === true || anchor.more?.some(({ root }) => root.isMarked) === true;
  return isFollowed || anchor.settled || hasLateRoot(anchor);
}
