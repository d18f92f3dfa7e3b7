/**
 * Message links between the threads of one process. Each thread has a slot in shared memory, with a wake-up counter
 * (its "bell") and a ring buffer from every other slot. A thread increments the other side's bell after it writes a
 * frame or frees space for a waiting writer. A thread reads its bell before checking its rings, and sleeps only while
 * the bell is unchanged, so no wake-up is lost.
 */
import { assert } from "../../../platform/base/index.ts";
import type { PullLink, PushLink, Threads } from "../../../runtime/index.ts";
import { computeRingBytes, Ring } from "./ring.ts";

/** Describes the shared memory, in a form that can be passed to every thread. */
export interface RingMemory {
  readonly buffer: SharedArrayBuffer;
  readonly slots: number;
  readonly capacityBytes: number;
}

/** Gives each wake-up counter its own cache line. */
const bellCells = 16;
/** Large enough for two full frames. Unused rings take no physical memory. */
const defaultCapacityBytes = 128 * 1024;
const scheme = "ring://";

export function createRingMemory(slots: number, capacityBytes = defaultCapacityBytes): RingMemory {
  const buffer = new SharedArrayBuffer(slots * bellCells * 4 + slots * slots * computeRingBytes(capacityBytes));
  return { buffer, slots, capacityBytes };
}

export function formatRingAddress(slot: number): string {
  return `${scheme}${slot}`;
}

/** The links of one slot. `pull` may be called only once, with the slot's own address. */
export class RingLinks {
  readonly #threads: Pick<Threads, "wait" | "notify">;
  readonly #memory: RingMemory;
  readonly #slot: number;
  readonly #bells: Int32Array;
  readonly #incoming: readonly Ring[];
  /** Callbacks that resume writing a frame that did not fit in its ring. */
  readonly #stalled = new Set<() => void>();
  #onFrame: ((frame: Uint8Array) => void) | null = null;
  #isPaused = false;
  #isPolling = false;
  /** The slot that is read first. It rotates so that a busy sender cannot starve the others. */
  #first = 0;

  constructor(threads: Pick<Threads, "wait" | "notify">, memory: RingMemory, slot: number) {
    this.#threads = threads;
    this.#memory = memory;
    this.#slot = slot;
    this.#bells = new Int32Array(memory.buffer, 0, memory.slots * bellCells);
    this.#incoming = Array.from({ length: memory.slots }, (_, from) => this.#createRing(from, slot));
  }

  pull(address: string, onFrame: (frame: Uint8Array) => void): Promise<PullLink> {
    assert(address === formatRingAddress(this.#slot), "a thread pulls at its own address");
    this.#onFrame = onFrame;
    this.#keepPolling();
    return Promise.resolve({
      address,
      pause: () => {
        this.#isPaused = true;
      },
      resume: () => {
        this.#isPaused = false;
        this.#wake(this.#slot);
      },
      close: () => {
        this.#onFrame = null;
        return Promise.resolve();
      },
    });
  }

  push(address: string): PushLink {
    const to = Number(address.slice(scheme.length));
    assert(to < this.#memory.slots, "a link leads to a thread");
    const ring = this.#createRing(this.#slot, to);
    let finish = (): void => {};
    const send = (frame: Uint8Array): Promise<void> => {
      const { promise, resolve } = Promise.withResolvers<void>();
      let done = 0;
      const writeMore = (): void => {
        const before = done;
        done = ring.write(frame, done);
        if (done > before) this.#wake(to);
        if (done === frame.length) finish();
      };
      finish = () => {
        this.#stalled.delete(writeMore);
        resolve();
      };
      this.#stalled.add(writeMore);
      writeMore();
      if (done < frame.length) this.#keepPolling();
      return promise;
    };
    return { address, send, close: () => Promise.resolve(finish()) };
  }

  readonly #poll = (): void => {
    const seen = Atomics.load(this.#bells, this.#slot * bellCells);
    for (const goOn of this.#stalled) goOn();
    const { slots } = this.#memory;
    this.#first = (this.#first + 1) % slots;
    for (let step = 0; step < slots; step++) this.#drain((this.#first + step) % slots);
    this.#isPolling = this.#onFrame !== null || this.#stalled.size > 0;
    if (this.#isPolling) this.#sleep(seen);
  };

  #drain(from: number): void {
    const ring = this.#incoming[from] as Ring;
    while (this.#onFrame !== null && !this.#isPaused) {
      const frame = ring.read();
      if (ring.takeWriterWaiting()) this.#wake(from);
      if (frame === null) return;
      this.#onFrame(frame);
    }
  }

  #keepPolling(): void {
    if (this.#isPolling) return;
    this.#isPolling = true;
    this.#sleep(Atomics.load(this.#bells, this.#slot * bellCells));
    this.#wake(this.#slot);
  }

  #sleep(seen: number): void {
    this.#threads.wait(this.#bells, this.#slot * bellCells, seen, this.#poll);
  }

  #wake(slot: number): void {
    Atomics.add(this.#bells, slot * bellCells, 1);
    this.#threads.notify(this.#bells, slot * bellCells);
  }

  #createRing(from: number, to: number): Ring {
    const { buffer, slots, capacityBytes } = this.#memory;
    return new Ring(
      buffer,
      slots * bellCells * 4 + (from * slots + to) * computeRingBytes(capacityBytes),
      capacityBytes,
    );
  }
}
