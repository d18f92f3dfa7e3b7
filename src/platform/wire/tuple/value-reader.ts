/**
 * Reads what `ValueWriter` wrote. The input is untrusted, so every length is compared with the bytes that are left
 * before anything is allocated. A frame therefore costs memory in proportion to its own size.
 */
import { tupleFrameError } from "./errors.ts";
import { ShortStrings, shortStringTableLimit } from "./short-strings.ts";
import { StringDictionary } from "./string-dictionary.ts";
import { maxBigintBytes, maxDepth, tags } from "./value-tags.ts";

const emptyBuffer = Buffer.alloc(0);

export class ValueReader {
  bytes: Buffer = emptyBuffer;
  view: DataView = new DataView(new ArrayBuffer(0));
  position = 0;
  end = 0;
  readonly #strings = new ShortStrings();
  readonly #dictionary = new StringDictionary();

  open(frame: Uint8Array, position: number): void {
    this.bytes = Buffer.isBuffer(frame) ? frame : Buffer.from(frame.buffer, frame.byteOffset, frame.length);
    this.view = new DataView(frame.buffer, frame.byteOffset, frame.length);
    this.position = position;
    this.end = frame.length;
    // Reset here too, because `close` is not called for a rejected frame.
    this.#dictionary.forget();
  }

  /** Frees the frame. */
  close(): void {
    this.bytes = emptyBuffer;
    this.#dictionary.forget();
  }

  read(depth: number): unknown {
    const tag = this.#byte();
    if (tag < tags.shortString) return tag;
    if (tag < tags.null) return this.#latin1(tag - tags.shortString);
    switch (tag) {
      case tags.null:
        return null;
      case tags.undefined:
        return undefined;
      case tags.false:
        return false;
      case tags.true:
        return true;
      case tags.int32:
        return this.view.getInt32(this.take(4), true);
      case tags.float64:
        return this.view.getFloat64(this.take(8), true);
      case tags.latin1:
        return this.#latin1(this.#size());
      case tags.utf16:
        return this.#utf16(this.#size());
      case tags.learn:
        return this.#defineString(this.#byte());
      case tags.learnt:
        return this.#lookUpString(this.#byte());
      case tags.bigint64:
        return this.view.getBigInt64(this.take(8), true);
      case tags.bigint:
        return this.#bigint();
      case tags.bytes:
        return this.#bytes(this.#size());
      case tags.date:
        return new Date(this.view.getFloat64(this.take(8), true));
      default:
        if (depth >= maxDepth) throw tupleFrameError(`a value is nested more than ${maxDepth} deep`);
        return this.#container(tag, depth + 1);
    }
  }

  /** Skips the next `count` bytes and returns their position. Throws if the frame is too short. */
  take(count: number): number {
    const position = this.position;
    if (count > this.end - position) throw tupleFrameError(`it ends early, at byte ${this.end}`);
    this.position = position + count;
    return position;
  }

  #byte(): number {
    return this.bytes[this.take(1)]!;
  }

  #size(): number {
    return this.view.getUint32(this.take(4), true);
  }

  #latin1(length: number): string {
    const position = this.take(length);
    if (length <= shortStringTableLimit) return this.#strings.read(this.bytes, position, length);
    return this.bytes.toString("latin1", position, position + length);
  }

  #utf16(length: number): string {
    const position = this.take(2 * length);
    return this.bytes.toString("utf16le", position, position + 2 * length);
  }

  #defineString(number: number): string {
    const text = this.bytes[this.position] === tags.learn ? null : this.read(maxDepth);
    if (typeof text !== "string") throw tupleFrameError("it gives a number to a value that is not a string");
    this.#dictionary.set(number, text);
    return text;
  }

  #lookUpString(number: number): string {
    const text = this.#dictionary.get(number);
    if (text === null) throw tupleFrameError(`it has not defined the string with the number ${number}`);
    return text;
  }

  #bigint(): bigint {
    const sign = this.#byte();
    const length = this.#size();
    if (length === 0 || length > maxBigintBytes || sign > 1) throw tupleFrameError("a bigint in it is malformed");
    const position = this.take(length);
    const magnitude = BigInt(`0x${this.bytes.toString("hex", position, position + length)}`);
    return sign === 1 ? -magnitude : magnitude;
  }

  /**
   * Reads a byte array. It is copied unless it fills most of the frame, because a view keeps the whole frame in memory.
   */
  #bytes(length: number): Uint8Array {
    const position = this.take(length);
    const { buffer, byteOffset } = this.bytes;
    const view = new Uint8Array(buffer, byteOffset + position, length);
    return 2 * length >= this.end ? view : new Uint8Array(view);
  }

  #container(tag: number, depth: number): unknown {
    switch (tag) {
      case tags.array: {
        const array: unknown[] = [];
        for (let left = this.#itemCount(1); left > 0; left--) array.push(this.read(depth));
        return array;
      }
      case tags.object:
        return this.#object(depth);
      case tags.map: {
        const map = new Map<unknown, unknown>();
        for (let left = this.#itemCount(2); left > 0; left--) {
          const key = this.read(depth);
          map.set(key, this.read(depth));
        }
        return map;
      }
      case tags.set: {
        const set = new Set<unknown>();
        for (let left = this.#itemCount(1); left > 0; left--) set.add(this.read(depth));
        return set;
      }
      default:
        throw tupleFrameError(`a value in it has the unknown tag ${tag}`);
    }
  }

  #object(depth: number): Record<string, unknown> {
    const object: Record<string, unknown> = {};
    for (let left = this.#itemCount(2); left > 0; left--) {
      const key = this.read(maxDepth);
      if (typeof key !== "string") throw tupleFrameError("an object in it has a key that is not a string");
      const value = this.read(depth);
      if (key === "__proto__") define(object, key, value);
      else object[key] = value;
    }
    return object;
  }

  #itemCount(bytesEach: number): number {
    const count = this.#size();
    if (count > (this.end - this.position) / bytesEach) throw tupleFrameError(`it ends early, at byte ${this.end}`);
    return count;
  }
}

/** Sets an own property, even for the key `__proto__`, where an assignment would change the prototype. */
function define(object: Record<string, unknown>, key: string, value: unknown): void {
  Object.defineProperty(object, key, { value, configurable: true, enumerable: true, writable: true });
}
