/**
 * Jute is ZooKeeper's record format: big-endian integers, strings and buffers with their length in front,
 * vectors with their count in front, no tags. All of storm-lab's ZooKeeper sockets and files use it.
 * A reader works on one complete packet or record.
 */

/** Malformed Jute data (ZooKeeper's MARSHALLINGERROR). */
export class JuteError extends Error {
  override readonly name = "JuteError";
}

/** The bytes end before the record does. With more bytes it may parse. */
export class JuteUnderflow extends JuteError {}

/** The default of zookeeper.jute.maxbuffer, in bytes. A longer string, buffer or packet is refused. */
export const defaultMaxBufferBytes = 0xfffff;

const emptyBuffer = Buffer.alloc(0);
const initialWriterBytes = 256;
const twoTo32 = 0x1_0000_0000;

export class JuteReader {
  readonly #bytes: Buffer;
  readonly #maxLength: number;
  offset: number;

  /** `maxLength`: the longest accepted string or buffer. ZooKeeper accepts twice jute.maxbuffer. */
  constructor(bytes: Buffer, offset = 0, maxLength = 2 * defaultMaxBufferBytes) {
    this.#bytes = bytes;
    this.#maxLength = maxLength;
    this.offset = offset;
  }

  get remaining(): number {
    return this.#bytes.length - this.offset;
  }

  #take(count: number): number {
    const start = this.offset;
    if (start + count > this.#bytes.length) throw new JuteUnderflow(`${count} bytes wanted, ${this.remaining} left`);
    this.offset = start + count;
    return start;
  }

  byte(): number {
    return this.#bytes[this.#take(1)]!;
  }

  boolean(): boolean {
    return this.byte() !== 0;
  }

  int(): number {
    return this.#bytes.readInt32BE(this.#take(4));
  }

  /** Reads a long as a bigint, for ids that need all 64 bits. */
  long(): bigint {
    return this.#bytes.readBigInt64BE(this.#take(8));
  }

  /** Reads a long that is a zxid or a time. Throws outside ±2⁵³, which limits a zxid's epoch to 2²¹. */
  number(): number {
    const at = this.#take(8);
    const value = this.#bytes.readInt32BE(at) * twoTo32 + this.#bytes.readUInt32BE(at + 4);
    if (!Number.isSafeInteger(value)) throw new JuteError(`long ${this.#bytes.readBigInt64BE(at)} is out of range`);
    return value;
  }

  /** Reads the length of a string or buffer; −1 means null. */
  #length(): number {
    const length = this.int();
    if (length < -1 || length > this.#maxLength) throw new JuteError(`Unreasonable length = ${length}`);
    return length;
  }

  /** Returns a copy, so that a small value does not keep a whole packet in memory. */
  buffer(): Buffer | null {
    const length = this.#length();
    if (length < 0) return null;
    if (length === 0) return emptyBuffer;
    const at = this.#take(length);
    const copy = Buffer.allocUnsafe(length);
    this.#bytes.copy(copy, 0, at, at + length);
    return copy;
  }

  /** Reads a buffer as a Latin-1 string, which for small values needs a third of a Buffer's memory. */
  byteString(): string | null {
    const length = this.#length();
    if (length < 0) return null;
    const at = this.#take(length);
    return this.#bytes.toString("latin1", at, at + length);
  }

  ustring(): string | null {
    const length = this.#length();
    if (length < 0) return null;
    const at = this.#take(length);
    return this.#bytes.toString("utf8", at, at + length);
  }

  /** Reads a string that must not be null. */
  string(what: string): string {
    const value = this.ustring();
    if (value === null) throw new JuteError(`${what} is null`);
    return value;
  }

  /**
   * Reads the number of a vector's elements; −1 means null.
   * An element takes at least `elementBytesMin`, which bounds the number.
   */
  count(elementBytesMin: number): number {
    const count = this.int();
    if (count < -1) throw new JuteError(`Unreasonable count = ${count}`);
    if (count * elementBytesMin > this.remaining) throw new JuteUnderflow(`${count} elements announced`);
    return count;
  }

  vector<T>(elementBytesMin: number, read: (reader: JuteReader) => T): T[] {
    const count = this.count(elementBytesMin);
    const items: T[] = [];
    for (let index = 0; index < count; index++) items.push(read(this));
    return items;
  }

  /** Returns what was not read yet, without copying. */
  rest(): Buffer {
    return this.#bytes.subarray(this.offset);
  }
}

export class JuteWriter {
  #bytes: Buffer;
  #length = 0;

  constructor(initialBytes = initialWriterBytes) {
    this.#bytes = Buffer.allocUnsafeSlow(initialBytes);
  }

  get length(): number {
    return this.#length;
  }

  #grow(count: number): number {
    const start = this.#length;
    const end = start + count;
    if (end > this.#bytes.length) {
      const larger = Buffer.allocUnsafeSlow(Math.max(end, this.#bytes.length * 2, initialWriterBytes));
      this.#bytes.copy(larger, 0, 0, start);
      this.#bytes = larger;
    }
    this.#length = end;
    return start;
  }

  byte(value: number): this {
    const at = this.#grow(1);
    this.#bytes[at] = value;
    return this;
  }

  boolean(value: boolean): this {
    return this.byte(value ? 1 : 0);
  }

  int(value: number): this {
    const at = this.#grow(4);
    this.#bytes.writeInt32BE(value | 0, at);
    return this;
  }

  long(value: bigint): this {
    const at = this.#grow(8);
    this.#bytes.writeBigInt64BE(BigInt.asIntN(64, value), at);
    return this;
  }

  /** Writes a zxid or a time. */
  number(value: number): this {
    const at = this.#grow(8);
    this.#bytes.writeInt32BE(Math.floor(value / twoTo32), at);
    this.#bytes.writeUInt32BE(value >>> 0, at + 4);
    return this;
  }

  buffer(value: Uint8Array | null): this {
    if (value === null) return this.int(-1);
    this.int(value.length);
    return this.raw(value);
  }

  /** Writes a buffer that is kept as a string of its bytes. */
  byteString(value: string | null): this {
    if (value === null) return this.int(-1);
    this.int(value.length);
    const at = this.#grow(value.length);
    this.#bytes.write(value, at, value.length, "latin1");
    return this;
  }

  ustring(value: string | null): this {
    if (value === null) return this.int(-1);
    const lengthAt = this.#grow(4);
    const byteLength = Buffer.byteLength(value, "utf8");
    const at = this.#grow(byteLength);
    this.#bytes.writeInt32BE(byteLength, lengthAt);
    this.#bytes.write(value, at, byteLength, "utf8");
    return this;
  }

  vector<T>(items: readonly T[] | null, write: (writer: JuteWriter, item: T) => void): this {
    if (items === null) return this.int(-1);
    this.int(items.length);
    for (const item of items) write(this, item);
    return this;
  }

  raw(bytes: Uint8Array): this {
    const at = this.#grow(bytes.length);
    this.#bytes.set(bytes, at);
    return this;
  }

  /** Overwrites four bytes that were written before. */
  patchInt(at: number, value: number): void {
    this.#bytes.writeInt32BE(value | 0, at);
  }

  /** Removes everything after `length`. */
  truncate(length: number): void {
    if (length < this.#length) this.#length = length;
  }

  /** The allocated size of the buffer. */
  get capacity(): number {
    return this.#bytes.length;
  }

  /** Returns what was written. The writer must not be used afterwards. */
  take(): Buffer {
    return this.#bytes.subarray(0, this.#length);
  }

  /** Returns a copy of what was written, and starts empty again. */
  flush(): Buffer {
    const copy = Buffer.allocUnsafe(this.#length);
    this.#bytes.copy(copy, 0, 0, this.#length);
    this.#length = 0;
    return copy;
  }
}
