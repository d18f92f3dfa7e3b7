/** Writes a state's values as tagged JSON, which `readTaggedJson` reads. */
import { exitCodes, StormLabError } from "../../platform/base/index.ts";

/** Throws SL-STATEFUL-VALUE for functions, instances of classes and the like. */
export function serializeValue(value: unknown): string {
  return JSON.stringify(toPlain(value, ""));
}

type TaggedValue = readonly [kind: string, content: unknown];

const mark = (kind: string, content: unknown): { $: TaggedValue } => ({ $: [kind, content] });

function toPlain(value: unknown, path: string): unknown {
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      return Number.isFinite(value) && !Object.is(value, -0)
        ? value
        : mark("number", Object.is(value, -0) ? "-0" : String(value));
    case "bigint":
      return mark("bigint", String(value));
    case "object":
      return value === null ? null : objectToPlain(value, path);
    default:
      throw invalidValueError(path, `is ${value === undefined ? "undefined" : `a ${typeof value}`}`);
  }
}

function objectToPlain(value: object, path: string): unknown {
  if (Array.isArray(value)) return value.map((item, index) => toPlain(item, `${path}[${index}]`));
  const list = (items: Iterable<unknown>) => [...items].map((item) => toPlain(item, `${path}[…]`));
  if (value instanceof Map) return mark("map", list([...value].flat()));
  if (value instanceof Set) return mark("set", list(value));
  if (value instanceof Date) return mark("date", toPlain(value.getTime(), path));
  if (value instanceof Uint8Array) return mark("bytes", Buffer.from(value).toString("base64"));
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null)
    throw invalidValueError(path, `is a ${value.constructor.name}`);
  const entries = Object.entries(value).map(([key, item]) => [key, toPlain(item, `${path}.${key}`)] as const);
  // An object with its own key `$` would look like such a mark.
  return Object.hasOwn(value, "$") ? mark("object", entries) : Object.fromEntries(entries);
}

function invalidValueError(path: string, kind: string): StormLabError {
  return new StormLabError({
    code: "SL-STATEFUL-VALUE",
    what: path === "" ? `a value of a state ${kind}` : `a value of a state has something at ${path} that ${kind}`,
    why: "a state is saved as text, which cannot hold functions and instances of classes",
    hint: "use plain data: strings, numbers, lists, plain objects, Map, Set, Date or bytes",
    exitCode: exitCodes.refused,
  });
}
