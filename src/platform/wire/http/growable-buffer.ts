/** Collects bytes that come in pieces. Each byte is copied once or twice, however many pieces there are. */

export class GrowableBuffer {
  #bytes = emptyBuffer;
  #start = 0;
  #end = 0;

  get length(): number {
    return this.#end - this.#start;
  }

  push(piece: Uint8Array): void {
    if (this.#end + piece.length > this.#bytes.length) this.#grow(piece.length);
    this.#bytes.set(piece, this.#end);
    this.#end += piece.length;
  }

  /** Returns the position of `text` relative to the first unconsumed byte, or -1 if it is not found. */
  indexOf(text: string, from = 0): number {
    return this.#bytes.subarray(this.#start, this.#end).indexOf(text, from, "latin1");
  }

  /** Returns the first `count` bytes as text without consuming them. */
  readText(count: number): string {
    return this.#bytes.toString("latin1", this.#start, this.#start + count);
  }

  /** Takes the first `count` bytes, as a copy. */
  take(count: number): Buffer {
    const taken = Buffer.from(this.#bytes.subarray(this.#start, this.#start + count));
    this.#start += count;
    if (this.#start === this.#end) this.#release();
    return taken;
  }

  #grow(more: number): void {
    const grown = Buffer.allocUnsafe(Math.max(smallest, 2 * (this.length + more)));
    grown.set(this.#bytes.subarray(this.#start, this.#end));
    this.#end = this.length;
    this.#start = 0;
    this.#bytes = grown;
  }

  /** Frees the buffer when it is empty, so that idle connections use no memory. */
  #release(): void {
    this.#bytes = emptyBuffer;
    this.#start = 0;
    this.#end = 0;
  }
}

const emptyBuffer = Buffer.alloc(0);
const smallest = 1024;
