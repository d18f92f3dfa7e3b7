/**
 * Splits a byte stream into frames: four bytes of length, then the body. Thrift and ZooKeeper send such frames. It
 * holds at most one unfinished frame and what arrived with it. A frame is copied only if it came in pieces.
 */

export class FrameDecoder {
  readonly #maxBytes: number;
  readonly #minBytes: number;
  /** After `find` has returned true, the frame's body is `bytes` from `start` to `end`. */
  bytes: Buffer = emptyBuffer;
  start = 0;
  end = 0;
  /** The reason why the stream is invalid, or null. */
  fault: string | null = null;
  #at = 0;
  /** Later pieces of an unfinished frame. They are joined once, when the frame is complete. */
  #chunks: Buffer[] = [];
  #chunkBytes = 0;

  /** A body longer than `maxBytes` or shorter than `minBytes` sets `fault`. */
  constructor(maxBytes: number, minBytes = 0) {
    this.#maxBytes = maxBytes;
    this.#minBytes = minBytes;
  }

  push(bytes: Uint8Array): void {
    const piece = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (this.#at === this.bytes.length && this.#chunks.length === 0) {
      this.bytes = piece;
      this.#at = 0;
      return;
    }
    if (this.#chunks.length >= chunksMax) this.#chunks = [Buffer.concat(this.#chunks, this.#chunkBytes)];
    this.#chunks.push(piece);
    this.#chunkBytes += piece.length;
  }

  /** The number of bytes received but not yet consumed. */
  get heldBytes(): number {
    return this.bytes.length - this.#at + this.#chunkBytes;
  }

  /**
   * Returns true if a complete frame is buffered; `take` consumes it. An invalid length sets `fault` and returns false.
   */
  find(): boolean {
    const length = this.peekInt();
    if (length === null) return false;
    if (length < this.#minBytes || length > this.#maxBytes) {
      this.fault = `announces a frame of ${length >>> 0} bytes, and at most ${this.#maxBytes} are allowed`;
      return false;
    }
    if (this.heldBytes < lengthBytes + length) return false;
    if (this.bytes.length - this.#at < lengthBytes + length) this.#join();
    this.start = this.#at + lengthBytes;
    this.end = this.start + length;
    return true;
  }

  /** Drops the frame that was found. */
  take(): void {
    this.#at = this.end;
  }

  /** Consumes and returns the next frame's body. Returns null if it is incomplete or `fault` is set. */
  next(): Buffer | null {
    if (!this.find()) return null;
    this.take();
    return this.bytes.subarray(this.start, this.end);
  }

  /** Appends `bytes` and calls `onFrame` for each complete frame. Returns false if `fault` is set. */
  decode(bytes: Uint8Array, onFrame: (body: Buffer) => void): boolean {
    this.push(bytes);
    for (let body = this.next(); body !== null; body = this.next()) onFrame(body);
    this.release();
    return this.fault === null;
  }

  /** Reads the next four bytes and leaves them in place. Returns null if they have not arrived. */
  peekInt(): number | null {
    if (this.heldBytes < lengthBytes) return null;
    if (this.bytes.length - this.#at < lengthBytes) this.#join();
    return this.bytes.readInt32BE(this.#at);
  }

  /** Frees a buffer that is read to its end, so that idle connections hold nothing. */
  release(): void {
    if (this.#at < this.bytes.length || this.#chunks.length > 0) return;
    this.bytes = emptyBuffer;
    this.#at = 0;
  }

  #join(): void {
    this.bytes = Buffer.concat([this.bytes.subarray(this.#at), ...this.#chunks]);
    this.#at = 0;
    this.#chunks = [];
    this.#chunkBytes = 0;
  }
}

const lengthBytes = 4;
/** Chunks are merged at this count, so that a frame arriving byte by byte does not need an object per byte. */
const chunksMax = 64;
const emptyBuffer = Buffer.alloc(0);
