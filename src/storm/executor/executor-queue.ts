/**
 * An executor's receive queue: a ring buffer with high and low watermarks. It never rejects a tuple. Instead, it pauses
 * its producers above the high watermark and resumes them below the low one. It therefore exceeds its size only by the
 * output of one `execute` or `nextTuple` per producer, plus the tuples in flight from other workers.
 */
import type { Loop } from "./loop.ts";
import type { TaskTuple } from "./tuple.ts";

/** Notified when the queue crosses a watermark. */
export interface QueuePressure {
  onFull(): void;
  onDrained(): void;
}

const initialCapacity = 256;

export class ExecutorQueue {
  size = 0;
  isFull = false;
  #ring: Array<TaskTuple | undefined> = new Array(initialCapacity).fill(undefined);
  #mask = initialCapacity - 1;
  #head = 0;
  readonly #highMark: number;
  readonly #lowMark: number;
  readonly #pressure: QueuePressure;
  readonly #loop: Loop;

  constructor(highMark: number, pressure: QueuePressure, loop: Loop) {
    this.#highMark = highMark;
    this.#lowMark = highMark >> 1;
    this.#pressure = pressure;
    this.#loop = loop;
  }

  push(tuple: TaskTuple): void {
    if (this.size > this.#mask) this.#grow();
    const { size } = this;
    this.#ring[(this.#head + size) & this.#mask] = tuple;
    this.size = size + 1;
    // A tuple that arrives while the loop is idle must wake it.
    if (size === 0) this.#loop.wake();
    if (size + 1 >= this.#highMark && !this.isFull) this.#fill();
  }

  /** The tuple that `shift` would return. */
  get first(): TaskTuple | undefined {
    return this.#ring[this.#head];
  }

  /** Returns undefined if the queue is empty. */
  shift(): TaskTuple | undefined {
    if (this.size === 0) return undefined;
    const ring = this.#ring;
    const head = this.#head;
    const tuple = ring[head];
    ring[head] = undefined;
    this.#head = (head + 1) & this.#mask;
    this.size--;
    if (this.isFull) this.#drain();
    return tuple;
  }

  /** How full the queue is, from 0 to 1. It is above 1 when the queue exceeds its size. */
  get load(): number {
    return this.size / this.#highMark;
  }

  #fill(): void {
    this.isFull = true;
    this.#pressure.onFull();
  }

  #drain(): void {
    if (this.size > this.#lowMark) return;
    this.isFull = false;
    this.#pressure.onDrained();
  }

  #grow(): void {
    const ring = this.#ring;
    const head = this.#head;
    const mask = this.#mask;
    const size = this.size;
    const larger: Array<TaskTuple | undefined> = new Array(ring.length * 2).fill(undefined);
    for (let i = 0; i < size; i++) larger[i] = ring[(head + i) & mask];
    this.#ring = larger;
    this.#mask = larger.length - 1;
    this.#head = 0;
  }
}
