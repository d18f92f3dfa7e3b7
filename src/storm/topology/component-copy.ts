/**
 * Copies a component, so that each task gets its own object, as Storm's serialization does. A component that cannot be
 * copied exactly is rejected, so that tasks never silently share a member.
 */

import { defineError, exitCodes } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/**
 * Makes a deep copy that keeps prototypes.
 * Throws SL-COMPONENT-COPY for functions, symbols, private members and handles.
 */
export function copyComponent<T extends object>(component: T, owner: string): T {
  return copyValue(component, owner, new Map()) as T;
}

function copyValue(value: unknown, path: string, seen: Map<object, unknown>): unknown {
  if (typeof value === "function" || typeof value === "symbol")
    throw createCopyError(path, { en: `it is a ${typeof value}`, zh: `该成员是 ${typeof value}` });
  if (typeof value !== "object" || value === null) return value;
  const known = seen.get(value);
  if (known !== undefined) return known;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Map.prototype) return copyMap(value as Map<unknown, unknown>, path, seen);
  if (prototype === Set.prototype) return copySet(value as Set<unknown>, path, seen);
  if (prototype === Date.prototype) return new Date(value as Date);
  if (ArrayBuffer.isView(value) || prototype === ArrayBuffer.prototype || prototype === RegExp.prototype) {
    // A clone of a Buffer would be a plain Uint8Array.
    const clone: object = Object.setPrototypeOf(structuredClone(value), prototype as object);
    seen.set(value, clone);
    return clone;
  }
  return copyObject(value, path, seen);
}

function copyMap(map: Map<unknown, unknown>, path: string, seen: Map<object, unknown>): Map<unknown, unknown> {
  const copy = new Map<unknown, unknown>();
  seen.set(map, copy);
  for (const [key, item] of map) copy.set(copyValue(key, path, seen), copyValue(item, `${path}.${String(key)}`, seen));
  return copy;
}

function copySet(set: Set<unknown>, path: string, seen: Map<object, unknown>): Set<unknown> {
  const copy = new Set<unknown>();
  seen.set(set, copy);
  for (const item of set) copy.add(copyValue(item, path, seen));
  return copy;
}

function copyObject(value: object, path: string, seen: Map<object, unknown>): unknown {
  refuseHiddenState(value, path);
  const copy: object = Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value));
  seen.set(value, copy);
  for (const key of Reflect.ownKeys(value)) {
    const property = Object.getOwnPropertyDescriptor(value, key) as PropertyDescriptor;
    const where = `${path}.${String(key)}`;
    if (property.get !== undefined || property.set !== undefined)
      throw createCopyError(where, { en: "it is an accessor", zh: "该成员是访问器（getter 或 setter）" });
    Object.defineProperty(copy, key, { ...property, value: copyValue(property.value, where, seen) });
  }
  return copy;
}

/**
 * Rejects objects with state that cannot be copied from outside: `#private` members, detected in the class's source,
 * and the internal state of platform objects such as sockets, promises, weak maps and Map subclasses.
 */
function refuseHiddenState(value: object, path: string): void {
  let prototype: unknown = Object.getPrototypeOf(value);
  while (typeof prototype === "object" && prototype !== null && prototype !== Object.prototype) {
    const maker = prototype.constructor;
    const source = typeof maker === "function" ? Function.prototype.toString.call(maker) : "";
    const member = /(?:^|[\s;{])(?:static\s+)?(#[A-Za-z_$][\w$]*)\s*(?:[=;(}]|$)/m.exec(source)?.[1];
    if (member !== undefined)
      throw createCopyError(`${path}.${member}`, { en: "a private member cannot be copied", zh: "私有成员无法复制" });
    if (source.endsWith("{ [native code] }") && prototype !== Array.prototype) {
      throw createCopyError(path, { en: `it is a ${maker.name}`, zh: `该成员是 ${maker.name}` });
    }
    prototype = Object.getPrototypeOf(prototype);
  }
}

const createCopyError = defineError({
  code: "SL-COMPONENT-COPY",
  meaning: {
    en: "Each task needs its own copy of a component, but one member cannot be copied: a function, a #private field or a handle.",
    zh: "组件有多个 task，每个都需要自己的副本，但组件的某个成员（函数、#private 成员、句柄）无法复制。",
  },
  hint: {
    en: "Create the member in open or prepare, or pass the builder a function that creates the component.",
    zh: "请在 open 或 prepare 中创建该成员，或向 builder 传入用于创建组件的函数。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, reason: Text) => ({
    what: {
      en: `${path} cannot be copied for each task: ${reason.en}`,
      zh: `无法为每个 task 复制 ${path}：${reason.zh}`,
    },
    why: {
      en: "a component with multiple tasks is copied for each task, just as Storm serializes it, and only data can be copied",
      zh: "与 Storm 序列化组件类似，有多个 task 的组件会被复制，而只有数据可以复制",
    },
    hint: {
      en: "create the member in open or prepare, or pass the builder a function: setBolt(id, () => new MyBolt(), 4)",
      zh: "请在 open 或 prepare 中创建该成员，或向 builder 传入函数：setBolt(id, () => new MyBolt(), 4)",
    },
  }),
});
