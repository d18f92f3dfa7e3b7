/**
 * Makes random trees of tuples on several workers, through the real emit and ack code, and records every message to the
 * acker. So tests can check that the acker receives exactly what Storm's acker would.
 */

import { type Random, SeededRandom, type Timers } from "../../../../src/runtime/index.ts";
import { AckBatcher, findAckStreams } from "../../../../src/storm/executor/ack-batcher.ts";
import { EdgeIds } from "../../../../src/storm/executor/edge-ids.ts";
import { AllRoute, NoneRoute, Target } from "../../../../src/storm/executor/groupings.ts";
import { Loop } from "../../../../src/storm/executor/loop.ts";
import { OutStream, TaskOutputs } from "../../../../src/storm/executor/outputs.ts";
import { ackAck, ackFail, ackInit, ackResetTimeout, StreamInfo } from "../../../../src/storm/executor/plan.ts";
import { Root, TaskTuple } from "../../../../src/storm/executor/tuple.ts";

export interface AckMessage {
  readonly worker: number;
  readonly stream: string;
  readonly values: readonly number[];
}

export interface TreeOptions {
  readonly seed: number;
  readonly workers: number;
  readonly roots: number;
  /** The number of emits by bolts. */
  readonly emits: number;
  /** Whether a worker combines many acks into one message, instead of sending each immediately. */
  readonly folding: boolean;
}

interface Held {
  readonly worker: number;
  readonly tuple: TaskTuple;
}

const idle: Timers = {
  after: () => ({ cancel: () => {} }),
  every: () => ({ cancel: () => {} }),
  soon: () => {},
};
const createStreamInfo = (index: number, streamId: string, fields: number) =>
  new StreamInfo(
    index,
    "bolt",
    streamId,
    Array.from({ length: fields }, (_, field) => `f${field}`),
    false,
  );
const streams = [
  createStreamInfo(1, ackInit, 5),
  createStreamInfo(2, ackAck, 4),
  createStreamInfo(3, ackFail, 2),
  createStreamInfo(4, ackResetTimeout, 2),
];
const ackerTask = 99;

/**
 * On the first stream, a tuple goes to one task of a random worker. On the second, it goes to a task of every worker.
 */
class TreeWorker {
  readonly acks: AckBatcher;
  readonly one: OutStream;
  readonly each: OutStream;
  readonly outputs: TaskOutputs;

  constructor(number: number, workers: number, ids: EdgeIds, send: (from: number, tuple: TaskTuple) => void) {
    const loop = new Loop(idle, () => false);
    const remote = { send: (tuple: TaskTuple) => send(number, tuple) };
    // The tree completes before the acker receives any message about it, which is equivalent to an init of 0.
    const complete = (root: Root) =>
      send(
        number,
        new TaskTuple(
          [root.hi, root.lo, 0, 0, root.spoutTask],
          streams[0] as StreamInfo,
          number,
          ackerTask,
          null,
          0,
          0,
        ),
      );
    this.acks = new AckBatcher(remote, loop, complete);
    this.acks.setAckers([new Target(ackerTask, null)]);
    this.acks.addTask(number, findAckStreams(streams));
    const targets = Array.from({ length: workers }, (_, taskId) => new Target(taskId, null));
    this.one = new OutStream(createStreamInfo(0, "default", 1), [new NoneRoute(targets, ids)], new Map());
    this.each = new OutStream(createStreamInfo(5, "each", 1), [new AllRoute(targets)], new Map());
    this.outputs = new TaskOutputs(number, remote, ids, loop);
  }
}

export class AckTrees {
  readonly messages: AckMessage[] = [];
  readonly spoutTaskOfRoot = new Map<string, number>();
  readonly #random: Random;
  readonly #options: TreeOptions;
  readonly #workers: TreeWorker[];
  readonly #held: Held[] = [];
  #emitted = 0;

  constructor(options: TreeOptions) {
    this.#options = options;
    this.#random = new SeededRandom(options.seed);
    const ids = new EdgeIds(this.#random);
    this.#workers = Array.from(
      { length: options.workers },
      (_, number) => new TreeWorker(number, options.workers, ids, (from, tuple) => this.#onSent(from, tuple)),
    );
    for (let index = 0; index < options.roots; index++) this.#startRoot(index, ids);
  }

  get openTuples(): number {
    return this.#held.length;
  }

  /** The root ids of the last unacked tuple, if exactly one is left. */
  get lastRoots(): string[] {
    return this.#held.flatMap(({ tuple }) => [...tuple.getMessageId().keys()]);
  }

  /** Emits with random anchors and acks random tuples until `left` are open. */
  runUntil(left: number): void {
    while (this.#held.length > left) {
      const { worker } = this.#held[this.#random.below(this.#held.length)] as Held;
      if (this.#emitted < this.#options.emits && this.#random.below(3) > 0) this.#emit(worker);
      else this.#ack(worker);
      if (!this.#options.folding || this.#random.below(4) === 0) this.flush();
    }
  }

  flush(): void {
    for (const { acks } of this.#workers) acks.flush();
  }

  #startRoot(index: number, ids: EdgeIds): void {
    const number = this.#random.below(this.#workers.length);
    const worker = this.#workers[number] as TreeWorker;
    ids.next();
    const root = new Root(ids.hi, ids.lo);
    this.spoutTaskOfRoot.set(`${root.hi} ${root.lo}`, index + 1);
    worker.acks.start(root, index + 1);
    worker.acks.addTask(index + 1, findAckStreams(streams));
    worker.outputs.emitRoot(this.#random.below(2) === 0 ? worker.one : worker.each, [index], root);
    if (!this.#options.folding) this.flush();
  }

  /** Anchors the new tuple to up to four tuples of the worker. The same one may be chosen twice. */
  #emit(number: number): void {
    const worker = this.#workers[number] as TreeWorker;
    const mine = this.#held.filter((held) => held.worker === number);
    const anchors = Array.from(
      { length: 1 + this.#random.below(4) },
      () => (mine[this.#random.below(mine.length)] as Held).tuple,
    );
    const out = this.#random.below(3) === 0 ? worker.each : worker.one;
    const [first] = anchors as [TaskTuple];
    this.#emitted++;
    if (anchors.length === 1) worker.outputs.emitAnchored(out, ["child"], first);
    else worker.outputs.emitMultiAnchored(out, ["child"], anchors);
  }

  #ack(number: number): void {
    const mine = this.#held.filter((held) => held.worker === number);
    const done = mine[this.#random.below(mine.length)] as Held;
    this.#held.splice(this.#held.indexOf(done), 1);
    (this.#workers[number] as TreeWorker).acks.ack(done.tuple, number);
  }

  #onSent(from: number, tuple: TaskTuple): void {
    if (tuple.targetTask === ackerTask) {
      const values = tuple.values as readonly number[];
      this.messages.push({ worker: from, stream: tuple.stream.streamId, values });
      return;
    }
    const worker = tuple.targetTask;
    this.#held.push({ worker, tuple: worker === from ? tuple : copyAsReceived(tuple) });
  }
}

/**
 * Copies a tuple like a worker that reads it from a frame. Only ids are sent, and no object is shared with the sender.
 */
function copyAsReceived(tuple: TaskTuple): TaskTuple {
  const { values, stream, sourceTask, targetTask, root, edgeHi, edgeLo, more } = tuple;
  const copy = root === null ? null : new Root(root.hi, root.lo);
  const made = new TaskTuple(values, stream, sourceTask, targetTask, copy, edgeHi, edgeLo);
  if (more !== null) made.more = more.map((anchor) => ({ ...anchor, root: new Root(anchor.root.hi, anchor.root.lo) }));
  return made;
}
