/**
 * A lock-free, single-producer, single-consumer ring buffer in shared memory. A frame is split into pieces, so it may
 * be larger than the ring. Each piece has an eight-byte header (its length, then the frame's length in the first piece
 * and −1 otherwise), and never wraps around. Each side advances only its own position, after accessing the bytes.
 */

/** The read and write positions count bytes modulo 2³². Each has its own cache line. */
const writtenCell = 0;
const readCell = 16;
/** This cell is 1 while the writer waits for room. */
const writerWaitingCell = 17;
const cellsBytes = 128;
const headBytes = 8;
const continuationChunk = -1;

/** Returns the shared memory that a ring needs. `capacityBytes` is a power of two, 32 at least. */
export function computeRingBytes(capacityBytes: number): number {
  return cellsBytes + capacityBytes;
}

/** One side's view of a ring. */
export class Ring {
  readonly #cells: Int32Array;
  readonly #bytes: Uint8Array;
  readonly #heads: Int32Array;
  /** The frame that the reader is reassembling. `#filled` is the number of its bytes received so far. */
  #frame: Uint8Array | null = null;
  #filled = 0;

  constructor(memory: SharedArrayBuffer, offset: number, capacityBytes: number) {
    this.#cells = new Int32Array(memory, offset, cellsBytes / 4);
    this.#bytes = new Uint8Array(memory, offset + cellsBytes, capacityBytes);
    this.#heads = new Int32Array(memory, offset + cellsBytes, capacityBytes / 4);
  }

  /**
   * Writes as much of a non-empty frame as fits, starting at `from`, and returns the new offset. If the frame is
   * incomplete, the reader's `takeWriterWaiting` returns true once it has freed space.
   */
  write(frame: Uint8Array, from: number): number {
    const cells = this.#cells;
    const capacity = this.#bytes.length;
    let done = from;
    while (done < frame.length) {
      const written = Atomics.load(cells, writtenCell);
      const free = capacity - ((written - Atomics.load(cells, readCell)) | 0);
      if (free <= headBytes) {
        // Check again, because the reader may have freed space before it could see the flag.
        if (Atomics.exchange(cells, writerWaitingCell, 1) === 0) continue;
        break;
      }
      const at = written & (capacity - 1);
      const length = Math.min(frame.length - done, Math.min(free, capacity - at) - headBytes);
      this.#heads[at / 4] = length;
      this.#heads[at / 4 + 1] = done === 0 ? frame.length : continuationChunk;
      this.#bytes.set(length === frame.length ? frame : frame.subarray(done, done + length), at + headBytes);
      Atomics.store(cells, writtenCell, written + computeChunkBytes(length));
      done += length;
    }
    return done;
  }

  /**
   * Returns the next whole frame, which the caller owns. Returns null if there is none. A frame whose writer gave up is
   * dropped.
   */
  read(): Uint8Array | null {
    const cells = this.#cells;
    for (;;) {
      const read = Atomics.load(cells, readCell);
      if (read === Atomics.load(cells, writtenCell)) return null;
      const at = read & (this.#bytes.length - 1);
      const length = this.#heads[at / 4] as number;
      const frameLength = this.#heads[at / 4 + 1] as number;
      if (frameLength !== continuationChunk) {
        this.#frame = Buffer.allocUnsafe(frameLength);
        this.#filled = 0;
      }
      const frame = this.#frame;
      frame?.set(this.#bytes.subarray(at + headBytes, at + headBytes + length), this.#filled);
      Atomics.store(cells, readCell, read + computeChunkBytes(length));
      this.#filled += length;
      if (frame === null || this.#filled < frame.length) continue;
      this.#frame = null;
      return frame;
    }
  }

  /** The reader calls it after reading. Returns true if the writer waits for room, and must be woken. */
  takeWriterWaiting(): boolean {
    return Atomics.exchange(this.#cells, writerWaitingCell, 0) === 1;
  }
}

function computeChunkBytes(length: number): number {
  return headBytes + Math.ceil(length / headBytes) * headBytes;
}
