/**
 * Reads Thrift's binary protocol from one complete struct or message.
 * A length or count that exceeds the bytes is refused before anything is allocated for it.
 */
import type { StormLabError } from "../../base/index.ts";
import { thriftBytesError } from "./errors.ts";
import { getFixedBytes, getMinBytes, wireType } from "./wire-types.ts";

const twoTo32 = 0x1_0000_0000;
/**
 * The deepest nesting of structs and containers: Thrift's own recursion limit (TConfiguration).
 * Storm's structs are far flatter.
 */
const depthMax = 64;
const emptyBuffer = Buffer.alloc(0);

export class ThriftReader {
  #bytes: Buffer;
  #at = 0;
  #end: number;
  /** The struct and field that is being read, for error messages. */
  structName = "";
  fieldName = "";
  /** The key type in the most recently read map header. */
  keyType = 0;
  valueType = 0;

  constructor(bytes: Uint8Array = emptyBuffer) {
    this.#bytes = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#end = bytes.length;
  }

  /** Points the reader at the range of `bytes` from `start` to `end`. Without arguments, it releases its buffer. */
  reset(bytes: Buffer = emptyBuffer, start = 0, end = bytes.length): void {
    this.#bytes = bytes;
    this.#at = start;
    this.#end = end;
    this.structName = "";
    this.fieldName = "";
  }

  get remaining(): number {
    return this.#end - this.#at;
  }

  byte(): number {
    return this.#bytes[this.#take(1)]!;
  }

  bool(): boolean {
    return this.byte() === 1;
  }

  i16(): number {
    const at = this.#take(2);
    return ((this.#bytes[at]! << 24) >> 16) | this.#bytes[at + 1]!;
  }

  i32(): number {
    const at = this.#take(4);
    const bytes = this.#bytes;
    return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
  }

  /** Reads an i64 as a number. Throws outside ±2⁵³, where it would be inexact. */
  i64(): number {
    const high = this.i32();
    const value = high * twoTo32 + (this.i32() >>> 0);
    if (!Number.isSafeInteger(value)) {
      const exact = this.#bytes.readBigInt64BE(this.#at - 8);
      throw this.bytesError(`the integer ${exact} is beyond 2^53`);
    }
    return value;
  }

  exactI64(): bigint {
    return this.#bytes.readBigInt64BE(this.#take(8));
  }

  double(): number {
    return this.#bytes.readDoubleBE(this.#take(8));
  }

  string(): string {
    return this.fixedString(this.i32());
  }

  /** Reads a string whose length prefix has already been read. */
  fixedString(length: number): string {
    this.#checkLength(length);
    if (length === 0) return "";
    const at = this.#take(length);
    return this.#bytes.toString("utf8", at, at + length);
  }

  /** Returns a copy, so that a small value does not keep a whole frame in memory. */
  binary(): Uint8Array {
    const length = this.#length();
    const at = this.#take(length);
    const copy = new Uint8Array(length);
    copy.set(this.#bytes.subarray(at, at + length));
    return copy;
  }

  /** Returns the size of a list or set, whose elements must have this type. */
  count(elementType: number): number {
    const type = this.byte();
    const count = this.#readCount(type, 0);
    if (count > 0 && type !== elementType) throw this.bytesError(`elements of type ${type} instead of ${elementType}`);
    return count;
  }

  /** Returns the size of a map, whose keys and values must have these types. */
  mapCount(keyType: number, valueType: number): number {
    const count = this.anyMapCount();
    if (count > 0 && (this.keyType !== keyType || this.valueType !== valueType))
      throw this.bytesError(`a map of ${this.keyType} to ${this.valueType} instead of ${keyType} to ${valueType}`);
    return count;
  }

  /** Returns the size of a list or set of any type. `valueType` then holds the type. */
  anyCount(): number {
    this.valueType = this.byte();
    return this.#readCount(this.valueType, 0);
  }

  /** Returns the size of a map of any types. `keyType` and `valueType` then hold them. */
  anyMapCount(): number {
    const keyType = this.byte();
    const valueType = this.byte();
    const count = this.#readCount(keyType, valueType);
    this.keyType = keyType;
    this.valueType = valueType;
    return count;
  }

  /** Skips an unknown value, such as a field of a later version. */
  skip(type: number, depth = 0): void {
    if (depth > depthMax) throw this.bytesError(`more than ${depthMax} levels`);
    const size = getFixedBytes(type);
    if (size > 0) this.#take(size);
    else if (type === wireType.string) this.#take(this.#length());
    else if (type === wireType.struct) this.#skipStruct(depth);
    else if (type === wireType.map) this.#skipMap(depth);
    else if (type === wireType.list || type === wireType.set) this.#skipList(depth);
    else throw this.bytesError(`unknown type ${type}`);
  }

  bytesError(detail: string): StormLabError {
    return thriftBytesError(this.structName === "" ? "" : `${this.structName}.${this.fieldName}`, detail);
  }

  #skipStruct(depth: number): void {
    for (let type = this.byte(); type !== wireType.stop; type = this.byte()) {
      this.#take(2);
      this.skip(type, depth + 1);
    }
  }

  #skipList(depth: number): void {
    const count = this.anyCount();
    this.#skipElements(count, 0, this.valueType, depth);
  }

  #skipMap(depth: number): void {
    const count = this.anyMapCount();
    this.#skipElements(count, this.keyType, this.valueType, depth);
  }

  #skipElements(count: number, keyType: number, valueType: number, depth: number): void {
    const size = getFixedBytes(valueType);
    if (size > 0 && (keyType === 0 || getFixedBytes(keyType) > 0)) {
      this.#take(count * (size + getFixedBytes(keyType)));
      return;
    }
    for (let left = count; left > 0; left--) {
      if (keyType !== 0) this.skip(keyType, depth + 1);
      this.skip(valueType, depth + 1);
    }
  }

  /**
   * Reads a container's size. `otherType` is a map's value type, or 0 for a list or set. The types of an empty
   * container are not checked.
   */
  #readCount(type: number, otherType: number): number {
    const count = this.i32();
    if (count === 0) return 0;
    const least = getMinBytes(type) + getMinBytes(otherType);
    if (getMinBytes(type) === 0 || (otherType !== 0 && getMinBytes(otherType) === 0))
      throw this.bytesError(`unknown type ${getMinBytes(type) === 0 ? type : otherType}`);
    if (count < 0 || count * least > this.remaining)
      throw this.bytesError(`${count} elements in ${this.remaining} bytes`);
    return count;
  }

  #length(): number {
    const length = this.i32();
    this.#checkLength(length);
    return length;
  }

  #checkLength(length: number): void {
    if (length < 0 || length > this.remaining)
      throw this.bytesError(`a length of ${length} in ${this.remaining} bytes`);
  }

  #take(count: number): number {
    const at = this.#at;
    if (at + count > this.#end) throw this.bytesError(`${count} bytes wanted, ${this.remaining} left`);
    this.#at = at + count;
    return at;
  }
}
