/**
 * Defines key equality: by value, like `equals` on the corresponding Java values. Equal keys have the same hash in
 * java-hash.ts, so they reach the same task. docs/design/workers.md has the rule.
 */
import { defineError, exitCodes, readTaggedJson } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** Represents a key in a `Map` or a `Set`. */
export type MapKey = string | number;

/** The prefix of a map key that was produced by `encodeKey`. */
const encodedMark = "\0";
/** The maximum nesting depth, the same as for tuples. It also catches circular keys. */
const depthMax = 64;

/**
 * Converts a key to a primitive for use in a `Map`. Two keys have the same result if and only if they are equal.
 * Strings and numbers are returned unchanged. For a key of several fields, pass their values as a list. Throws
 * SL-KEY-VALUE.
 *
 * @example
 * groups.get(toMapKey(tuple.getValueByField("user")));
 */
export function toMapKey(key: unknown): MapKey {
  if (typeof key === "string") return key.length > 0 && key.charCodeAt(0) === 0 ? encodedMark + encodeKey(key) : key;
  if (typeof key === "number") return key;
  return typeof key === "bigint" && isSafe(key) ? Number(key) : encodedMark + encodeKey(key);
}

/** The inverse of `toMapKey`. The result is normalized in the same way as by `decodeKey`. */
export function fromMapKey(mapKey: MapKey): unknown {
  return typeof mapKey === "string" && mapKey.startsWith(encodedMark) ? decodeKey(mapKey.slice(1)) : mapKey;
}

/**
 * Encodes a key for storage. Two keys have the same encoding if and only if they are equal. The format is tagged JSON,
 * with the members of objects, Maps and Sets sorted. For strings, finite numbers, booleans, null and lists of them, it
 * is their plain JSON. Throws SL-KEY-VALUE.
 */
export function encodeKey(key: unknown): string {
  return encode(key, 0);
}

/**
 * Returns a key that equals the encoded one.
 * A small bigint comes back as a number, and a Map whose keys are strings as an object.
 */
export function decodeKey(text: string): unknown {
  return readTaggedJson(text);
}

function encode(value: unknown, depth: number): string {
  switch (typeof value) {
    case "string":
    case "boolean":
      return JSON.stringify(value);
    case "number":
      return Number.isFinite(value) ? String(value) : tag("number", `"${value}"`);
    case "bigint":
      return isSafe(value) ? String(value) : tag("bigint", `"${value}"`);
    case "undefined":
      return "null";
    case "object":
      return value === null ? "null" : encodeObject(value, depth + 1);
    default:
      throw invalidKeyError({ en: `a ${typeof value}`, zh: `一个 ${typeof value}` });
  }
}

function encodeObject(value: object, depth: number): string {
  if (depth > depthMax)
    throw invalidKeyError({
      en: `a circular reference or more than ${depthMax} levels of nesting`,
      zh: `循环引用或超过 ${depthMax} 层的嵌套`,
    });
  if (Array.isArray(value))
    return value.every(isJsonScalar) ? JSON.stringify(value) : `[${encodeEach(value, depth).join()}]`;
  if (value instanceof Set) return tag("set", `[${encodeEach(value, depth).sort().join()}]`);
  if (value instanceof Map) return encodeEntries([...value], depth);
  if (value instanceof Date) return tag("date", encode(value.getTime(), depth));
  if (value instanceof Uint8Array) return tag("bytes", `"${Buffer.from(value).toString("base64")}"`);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return encodeEntries(Object.entries(value), depth);
  const { name } = value.constructor;
  throw invalidKeyError({ en: `an instance of ${name}`, zh: `${name} 的实例` });
}

function encodeEach(items: Iterable<unknown>, depth: number): string[] {
  return Array.from(items, (item) => encode(item, depth));
}

/**
 * Encodes objects and Maps alike, because both are a Map in Java. The plain object form is used only if all keys are
 * strings other than `$`, which would be mistaken for a tag.
 */
function encodeEntries(entries: readonly (readonly [unknown, unknown])[], depth: number): string {
  const isObject = entries.every(([key]) => typeof key === "string" && key !== "$");
  const separator = isObject ? ":" : ",";
  const members = entries.map(([key, item]) => encode(key, depth) + separator + encode(item, depth)).sort();
  return isObject ? `{${members.join()}}` : tag("map", `[${members.join()}]`);
}

function tag(kind: string, content: string): string {
  return `{"$":["${kind}",${content}]}`;
}

function isJsonScalar(value: unknown): boolean {
  return typeof value === "string" || Number.isFinite(value);
}

/**
 * Returns true if a bigint equals the `number` of the same value as a key. Outside the safe integer range it does not,
 * because that `number` is a Double in Java, which never equals a Long.
 */
function isSafe(value: bigint): boolean {
  return value >= Number.MIN_SAFE_INTEGER && value <= Number.MAX_SAFE_INTEGER;
}

const invalidKeyError = defineError({
  code: "SL-KEY-VALUE",
  meaning: {
    en:
      "A state, group or join key contains a function, a class instance or a circular reference. Keys are compared by " +
      "value, which works only for plain data.",
    zh: "状态、分组或 join 的 key 中含有函数、类的实例或循环引用。key 按值比较，因此只能使用普通数据。",
  },
  hint: {
    en: "build the key from strings, numbers, lists, plain objects, Map, Set, Date or bytes",
    zh: "请用字符串、数字、列表、普通对象、Map、Set、Date 或字节来构成 key",
  },
  exitCode: exitCodes.refused,
  describe: (part: Text) => ({
    what: { en: `a key contains ${part.en}`, zh: `key 里含有${part.zh}` },
    why: {
      en: "keys are compared by value, which works only for plain data",
      zh: "key 按值比较，而只有普通数据才能这样比较",
    },
  }),
});
