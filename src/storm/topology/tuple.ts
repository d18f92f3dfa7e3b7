/** The tuple that a bolt receives. */
import type { Fields } from "./fields.ts";

/**
 * Maps field names to the types of their values, for users who want their bolt's
 * input checked: `Tuple<{ word: string; num: number }>`.
 */
export type Shape = Readonly<Record<string, unknown>>;

/**
 * An ordered list of values with field names and an origin. Values must not change after the emit.
 * Typed getters throw SL-TUPLE-TYPE if the value has another type.
 * Every getter throws SL-TUPLE-FIELD if the stream does not declare the field or index.
 */
export interface Tuple<S extends Shape = Shape> {
  /** The number of values. */
  readonly size: number;
  /** Returns the field names that the source has declared for this stream. */
  getFields(): Fields;
  /** Returns all values, in the order of the fields. Do not change them. */
  getValues(): readonly unknown[];
  /** Returns the value at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index. */
  getValue(index: number): unknown;
  /** Returns the value of a field, whatever its type. Throws SL-TUPLE-FIELD if there is no such field. */
  getValueByField<F extends keyof S & string>(field: F): S[F];
  /** Returns whether the tuple has a field with this name. */
  contains(field: string): boolean;
  /**
   * Returns the string at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index,
   * and SL-TUPLE-TYPE if the value has another type.
   */
  getString(index: number): string;
  /**
   * Returns the string in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the
   * value has another type.
   *
   * @example
   * const splitLine = (tuple: Tuple) => tuple.getStringByField("line").split(" ");
   */
  getStringByField(field: keyof S & string): string;
  /**
   * Returns the number at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index, and SL-TUPLE-TYPE
   * if the value has another type. It replaces Storm's `getInteger`, `getLong` and `getDouble`.
   */
  getNumber(index: number): number;
  /**
   * Returns the number in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the value has
   * another type. It replaces Storm's `getIntegerByField`, `getLongByField` and `getDoubleByField`.
   */
  getNumberByField(field: keyof S & string): number;
  /**
   * Returns the boolean at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index,
   * and SL-TUPLE-TYPE if the value has another type.
   */
  getBoolean(index: number): boolean;
  /**
   * Returns the boolean in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the
   * value has another type.
   */
  getBooleanByField(field: keyof S & string): boolean;
  /**
   * Returns the bytes at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index,
   * and SL-TUPLE-TYPE if the value has another type.
   */
  getBinary(index: number): Uint8Array;
  /**
   * Returns the bytes in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the
   * value has another type.
   */
  getBinaryByField(field: keyof S & string): Uint8Array;
  /** Returns the values of the given fields, in their order. */
  select(fields: Fields | readonly string[]): unknown[];
  /** Returns the id of the component that emitted the tuple. For a tick it is `Constants.SYSTEM_COMPONENT_ID`. */
  getSourceComponent(): string;
  /** Returns the id of the tuple's stream: `default`, unless the emit named another. */
  getSourceStreamId(): string;
  /** Returns the id of the task that emitted the tuple. */
  getSourceTask(): number;
  /**
   * The tuple's roots and edges: 64-bit ids as signed decimal strings. The map is empty if the tuple is not tracked.
   */
  getMessageId(): ReadonlyMap<string, string>;
}
