/**
 * Cuts a byte stream into frames: four bytes of length, then the body. Thrift and ZooKeeper send such frames.
 * It holds at most one unfinished frame and what arrived with it. A frame is copied only if it came in pieces.
 */

export class FrameDecoder {
  readonly #maxBytes: number;
  readonly #minBytes: number;
  /** After `find` has returned true, the frame's body is `bytes` from `start` to `end`. */
  bytes: Buffer = emptyBuffer;
  start = 0;
  end = 0;
  /** Why the stream cannot go on. Null means that it can. */
  fault: string | null = null;
  #at = 0;
  /** Later pieces of an unfinished frame. They are joined once, when the frame is complete. */
  #chunks: Buffer[] = [];
  #chunkBytes = 0;

  /** A body that is longer than `maxBytes`, or shorter than `minBytes`, is a fault. */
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

  /** Bytes that have arrived and were not taken. */
  get heldBytes(): number {
    return this.bytes.length - this.#at + this.#chunkBytes;
  }

  /**
   * Returns true when a whole frame is there. The frame stays until `take`.
   * For an impossible length it returns false and sets `fault`.
   */
  find(): boolean {
    const length = this.peekInt();
    if (length === null) return false;
    if (length < this.#minBytes || length > this.#maxBytes) {
      this.fault = `announces a frame of ${length >>> 0} bytes, and at most ${this.#maxBytes} are taken`;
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

  /** Takes the next frame's body. Returns null if it is not complete, or `fault` says why there is none. */
  next(): Buffer | null {
    if (!this.find()) return null;
    this.take();
    return this.bytes.subarray(this.start, this.end);
  }

  /**
   * Adds `bytes` and hands over each frame that is complete. Returns false if `fault` says why the stream cannot go on.
   */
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
/** A frame that comes byte by byte must not need an object for each byte. */
const chunksMax = 64;
const emptyBuffer = Buffer.alloc(0);
