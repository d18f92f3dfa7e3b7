/**
 * Locates the offending value after the writer has rejected a tuple, so that the fast path need not track locations.
 */

import { type StormLabError, verbatim } from "../../base/index.ts";
import type { Text } from "../../i18n/index.ts";
import { tupleValueError } from "./errors.ts";
import { maxBigintBytes, maxDepth } from "./value-tags.ts";

/** Thrown by the writer, and always caught inside the codec. */
export class UnsupportedValue extends Error {
  override readonly name = "UnsupportedValue";
}

/** Returns the error for a tuple that the writer has refused. */
export function explainRefusal(values: readonly unknown[], refusal: UnsupportedValue): StormLabError {
  for (const [index, value] of values.entries()) {
    const found = search(value, "", 0);
    if (found !== null) {
      const where =
        found.path === ""
          ? { en: `value ${index}`, zh: `第 ${index} 个值` }
          : { en: `value ${index} at ${found.path}`, zh: `第 ${index} 个值的 ${found.path} ` };
      return tupleValueError(where, found.kind);
    }
  }
  return tupleValueError({ en: "its list of values", zh: "其值列表" }, verbatim(refusal.message));
}

interface UnsupportedPart {
  readonly path: string;
  readonly kind: Text;
}

function search(value: unknown, path: string, depth: number): UnsupportedPart | null {
  if (typeof value === "function") {
    const name = value.name === "" ? "" : ` (${value.name})`;
    return { path, kind: { en: `a function${name}`, zh: `函数${name}` } };
  }
  if (typeof value === "symbol")
    return { path, kind: { en: `a symbol (${String(value)})`, zh: `一个 symbol（${String(value)}）` } };
  if (typeof value === "bigint")
    return isHuge(value)
      ? {
          path,
          kind: { en: `a bigint of more than ${maxBigintBytes} bytes`, zh: `超过 ${maxBigintBytes} 字节的 bigint` },
        }
      : null;
  if (typeof value !== "object" || value === null) return null;
  if (isLeaf(value)) return null;
  if (depth >= maxDepth)
    return {
      path: shorten(path),
      kind: {
        en: `circular or nested more than ${maxDepth} levels deep`,
        zh: `嵌套超过 ${maxDepth} 层或存在循环引用的值`,
      },
    };
  for (const [step, inner] of listEntries(value)) {
    const found = search(inner, path + step, depth + 1);
    if (found !== null) return found;
  }
  return isContainer(value)
    ? null
    : { path, kind: { en: `an instance of ${getClassName(value)}`, zh: `类 ${getClassName(value)} 的实例` } };
}

function* listEntries(value: object): Generator<[string, unknown]> {
  if (Array.isArray(value)) {
    for (const [index, inner] of value.entries()) yield [`[${index}]`, inner];
  } else if (value instanceof Map) {
    for (const [key, inner] of value) {
      yield [".key", key];
      yield [`.get(${typeof key === "string" ? JSON.stringify(key) : typeof key})`, inner];
    }
  } else if (value instanceof Set) {
    for (const inner of value) yield [".member", inner];
  } else if (isPlainObject(value)) {
    for (const [key, inner] of Object.entries(value)) yield [`.${key}`, inner];
  }
}

export function isPlainObject(value: object): value is Record<string, unknown> {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function isLeaf(value: object): boolean {
  return value instanceof Uint8Array || value instanceof Date;
}

function isContainer(value: object): boolean {
  return Array.isArray(value) || value instanceof Map || value instanceof Set || isPlainObject(value);
}

function isHuge(value: bigint): boolean {
  return BigInt.asIntN(maxBigintBytes * 8, value) !== value;
}

function getClassName(value: object): string {
  const maker: unknown = value.constructor;
  return typeof maker === "function" && maker.name !== "" ? maker.name : "an unnamed class";
}

function shorten(path: string): string {
  return path.length <= 60 ? path : `${path.slice(0, 57)}…`;
}
