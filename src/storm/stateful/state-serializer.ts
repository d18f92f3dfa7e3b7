/** Writes a state's values as tagged JSON, which `readTaggedJson` reads. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

/** Called for a value that would not round-trip, such as a class instance. Returns the value to write instead. */
type OnInvalid = (value: unknown, path: string) => unknown;

/** Throws SL-STATEFUL-VALUE for functions, instances of classes and the like, unless `onInvalid` is given. */
export function serializeValue(value: unknown, onInvalid: OnInvalid = refuseValue): string {
  return JSON.stringify(isJson(value) ? value : toPlain(value, "", onInvalid));
}

type TaggedValue = readonly [kind: string, content: unknown];

const mark = (kind: string, content: unknown): { $: TaggedValue } => ({ $: [kind, content] });

/** Returns true if the value needs no tag. This is the usual case, and the test allocates nothing. */
function isJson(value: unknown): boolean {
  if (typeof value === "number") return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== "object") return typeof value === "string" || typeof value === "boolean";
  if (value === null) return true;
  if (Array.isArray(value)) return isJsonList(value);
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const key in value) if (key === "$" || !isJson((value as Record<string, unknown>)[key])) return false;
  return true;
}

/** Checks strings and numbers inline, because long lists mostly consist of them. */
function isJsonList(list: readonly unknown[]): boolean {
  for (let i = 0; i < list.length; i++) {
    const item = list[i];
    if (typeof item === "string" || (typeof item === "number" && item > 0 && item < Number.POSITIVE_INFINITY)) continue;
    if (!isJson(item)) return false;
  }
  return true;
}

function toPlain(value: unknown, path: string, onInvalid: OnInvalid): unknown {
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      return isJson(value) ? value : mark("number", Object.is(value, -0) ? "-0" : String(value));
    case "bigint":
      return mark("bigint", String(value));
    case "object":
      return value === null ? null : objectToPlain(value, path, onInvalid);
    default:
      return onInvalid(value, path);
  }
}

function objectToPlain(value: object, path: string, onInvalid: OnInvalid): unknown {
  if (Array.isArray(value)) return value.map((item, index) => toPlain(item, `${path}[${index}]`, onInvalid));
  const list = (items: Iterable<unknown>) => [...items].map((item) => toPlain(item, `${path}[…]`, onInvalid));
  if (value instanceof Map) return mark("map", list([...value].flat()));
  if (value instanceof Set) return mark("set", list(value));
  if (value instanceof Date) return mark("date", toPlain(value.getTime(), path, onInvalid));
  if (value instanceof Uint8Array) return mark("bytes", Buffer.from(value).toString("base64"));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return onInvalid(value, path);
  const entries = Object.entries(value).map(
    ([key, item]) => [key, toPlain(item, `${path}.${key}`, onInvalid)] as const,
  );
  // Tag an object that has its own `$` key, which would otherwise be mistaken for a tag.
  return Object.hasOwn(value, "$") ? mark("object", entries) : Object.fromEntries(entries);
}

function refuseValue(value: unknown, path: string): never {
  const type = typeof value === "object" && value !== null ? value.constructor.name : typeof value;
  const kind = value === undefined ? "is undefined" : `is a ${type}`;
  throw statefulValueError({ path, kind, value, type });
}

const statefulValueError = defineError({
  code: "SL-STATEFUL-VALUE",
  meaning: {
    en: "A state contains a value that cannot be saved, such as a function, a symbol or a class instance.",
    zh: "状态中含有无法保存的值，如函数、symbol 或类的实例。",
  },
  hint: {
    en: "use plain data: strings, numbers, lists, plain objects, Map, Set, Date or bytes",
    zh: "使用纯数据：字符串、数字、列表、普通对象、Map、Set、Date 或字节",
  },
  exitCode: exitCodes.refused,
  describe: ({ path, kind, value, type }: { path: string; kind: string; value: unknown; type: string }) => ({
    what:
      path === ""
        ? { en: `a state value ${kind}`, zh: `状态中的某个值是 ${value === undefined ? "undefined" : type}` }
        : {
            en: `the member at ${path} of a state value ${kind}`,
            zh: `状态中某个值的 ${path} 处是 ${value === undefined ? "undefined" : type}`,
          },
    why: {
      en: "state is saved as text, which cannot represent functions or class instances",
      zh: "状态以文本形式保存，无法表示函数和类的实例",
    },
  }),
});
