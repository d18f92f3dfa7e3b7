/** Getters for values with names. All kinds of tuples share them. */

import {
  defineError,
  type ErrorOccurrence,
  exitCodes,
  padLatinStart,
  type StormLabError,
  tupleTypeError,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Fields } from "./fields.ts";

/** Throws SL-TUPLE-FIELD for an unknown name or index, and SL-TUPLE-TYPE for a value of another type. */
export abstract class NamedValues {
  abstract readonly values: readonly unknown[];

  abstract getFields(): Fields;

  /** Describes these values for error messages, such as `a tuple of split`. */
  protected abstract describe(): Text;

  /** The number of values. */
  get size(): number {
    return this.values.length;
  }

  /** Returns all values, in the order of the fields. Do not change them. */
  getValues(): readonly unknown[] {
    return this.values;
  }

  /** Returns the value at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index. */
  getValue(index: number): unknown {
    if (index >= 0 && index < this.values.length) return this.values[index];
    throw this.noFieldError({ en: `index ${index}`, zh: `下标 ${index}` });
  }

  /** Returns the value of a field, whatever its type. Throws SL-TUPLE-FIELD if there is no such field. */
  getValueByField(field: string): unknown {
    const index = this.getFields().indexOf(field);
    if (index < 0) throw this.noFieldError(describeField(field));
    return this.values[index];
  }

  /** Returns whether the tuple has a field with this name. */
  contains(field: string): boolean {
    return this.getFields().contains(field);
  }

  /**
   * Returns the string at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index,
   * and SL-TUPLE-TYPE if the value has another type.
   */
  getString(index: number): string {
    const value = this.values[index];
    if (typeof value === "string") return value;
    throw this.wrongTypeError(describeIndex(index), typeNames.string, this.getValue(index));
  }

  /**
   * Returns the string in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the
   * value has another type.
   */
  getStringByField(field: string): string {
    const value = this.getValueByField(field);
    if (typeof value !== "string") throw this.wrongTypeError(describeField(field), typeNames.string, value);
    return value;
  }

  /**
   * Returns the number at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index, and SL-TUPLE-TYPE
   * if the value has another type. It replaces Storm's `getInteger`, `getLong` and `getDouble`.
   */
  getNumber(index: number): number {
    const value = this.values[index];
    if (typeof value === "number") return value;
    throw this.wrongTypeError(describeIndex(index), typeNames.number, this.getValue(index));
  }

  /**
   * Returns the number in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the value has
   * another type. It replaces Storm's `getIntegerByField`, `getLongByField` and `getDoubleByField`.
   */
  getNumberByField(field: string): number {
    const value = this.getValueByField(field);
    if (typeof value !== "number") throw this.wrongTypeError(describeField(field), typeNames.number, value);
    return value;
  }

  /**
   * Returns the boolean at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index,
   * and SL-TUPLE-TYPE if the value has another type.
   */
  getBoolean(index: number): boolean {
    const value = this.values[index];
    if (typeof value === "boolean") return value;
    throw this.wrongTypeError(describeIndex(index), typeNames.boolean, this.getValue(index));
  }

  /**
   * Returns the boolean in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the
   * value has another type.
   */
  getBooleanByField(field: string): boolean {
    const value = this.getValueByField(field);
    if (typeof value !== "boolean") throw this.wrongTypeError(describeField(field), typeNames.boolean, value);
    return value;
  }

  /**
   * Returns the bytes at an index, counted from 0. Throws SL-TUPLE-FIELD if there is no such index,
   * and SL-TUPLE-TYPE if the value has another type.
   */
  getBinary(index: number): Uint8Array {
    const value = this.getValue(index);
    if (!(value instanceof Uint8Array)) throw this.wrongTypeError(describeIndex(index), typeNames.bytes, value);
    return value;
  }

  /**
   * Returns the bytes in a field. Throws SL-TUPLE-FIELD if there is no such field, and SL-TUPLE-TYPE if the
   * value has another type.
   */
  getBinaryByField(field: string): Uint8Array {
    const value = this.getValueByField(field);
    if (!(value instanceof Uint8Array)) throw this.wrongTypeError(describeField(field), typeNames.bytes, value);
    return value;
  }

  /** Returns the values of the given fields, in their order. Throws SL-TUPLE-FIELD. */
  select(fields: Fields | readonly string[]): unknown[] {
    return ("names" in fields ? fields.names : fields).map((field) => this.getValueByField(field));
  }

  /** Returns true if these are the values of a tick, which has none of a bolt's usual fields. */
  protected isOfTick(): boolean {
    return false;
  }

  private noFieldError(expected: Text): StormLabError {
    if (this.isOfTick()) return tupleFieldError(describeTickRead());
    return tupleFieldError({
      what: {
        en: `${this.describe().en} has no ${expected.en}`,
        zh: `${this.describe().zh} 没有${padLatinStart(expected.zh)}`,
      },
      why: {
        en: `available fields: ${this.getFields().names.join(", ") || "none"}`,
        zh: `可用字段：${this.getFields().names.join(", ") || "无"}`,
      },
    });
  }

  private wrongTypeError(where: Text, expected: Text, got: unknown): StormLabError {
    if (this.isOfTick()) return tupleTypeError(describeTickRead());
    const kind = describeType(got);
    return tupleTypeError({
      what: {
        en: `${where.en} of ${this.describe().en} is ${kind.en}, not ${expected.en}`,
        zh: `${this.describe().zh} 的${where.zh}是${padLatinStart(kind.zh)}，不是${padLatinStart(expected.zh)}`,
      },
      why: { en: "a typed getter returns only values of its type", zh: "带类型的 getter 只返回该类型的值" },
    });
  }
}

function describeTickRead(): ErrorOccurrence {
  const skip = 'if (tuple.getSourceStreamId() === "__tick") return;';
  return {
    what: {
      en: "the bolt tried to read a tick tuple as a data tuple",
      zh: "bolt 将 tick tuple 当作数据 tuple 读取",
    },
    why: {
      en: "topology.tick.tuple.freq.secs sends tick tuples to execute; when set in the topology configuration, it applies to every bolt",
      zh: "topology.tick.tuple.freq.secs 会把 tick 发给 execute；写在 topology 的配置里时，每个 bolt 都会收到",
    },
    hint: {
      en: `set that key only on the bolts that need ticks, or start execute with: ${skip}`,
      zh: `只给需要 tick 的 bolt 设置这个配置项，或者在 execute 的开头写上：${skip}`,
    },
    exitCode: exitCodes.refused,
  };
}

const typeNames = {
  string: { en: "a string", zh: "字符串" },
  number: { en: "a number", zh: "数字" },
  boolean: { en: "a boolean", zh: "布尔值" },
  bytes: { en: "bytes", zh: "字节" },
};

function describeField(field: string): Text {
  return { en: `field "${field}"`, zh: `字段“${field}”` };
}

function describeIndex(index: number): Text {
  return { en: `value ${index}`, zh: `下标 ${index} 处的值` };
}

function describeType(value: unknown): Text {
  if (value === null) return { en: "null", zh: " null" };
  if (Array.isArray(value)) return { en: "a list", zh: "列表" };
  return { en: `of type ${typeof value}`, zh: ` ${typeof value} 类型` };
}

const tupleFieldError = defineError({
  code: "SL-TUPLE-FIELD",
  meaning: {
    en: "A component read a field or index that the tuple's stream does not declare.",
    zh: "组件读取了 tuple 的 stream 没有声明的字段或下标。",
  },
  hint: { en: "correct the field's name or index", zh: "请更正字段名或下标" },
  exitCode: exitCodes.refused,
});
