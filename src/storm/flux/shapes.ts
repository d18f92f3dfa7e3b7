/**
 * Validates each value and coerces it to the expected type, as Flux does: `"2"` can become a number, and 2 a string. A
 * quoted variable therefore works everywhere.
 */
import { findNearest, isRecord, padLatinStart, truncateText, writeJson } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { YamlPath } from "../conf/index.ts";
import type { Problem } from "./flux-errors.ts";
import type { Locate, SourceLocations } from "./source-locations.ts";

/** The position and context of one value in a YAML file. */
export interface ValueContext {
  readonly path: YamlPath;
  readonly locate: Locate;
  /** See `YamlText`. It is needed because YAML 1.1 reads `id: n` as false. */
  readonly getRawText: (path: YamlPath) => string | null;
  readonly locations: SourceLocations;
  /** Collects all errors, so that they can be reported together. If there are any, the parsed values are discarded. */
  readonly faults: Problem[];
  /** Rewrites the module path of a class so that it is relative to the topology's own file. */
  readonly classNameHere: (className: string) => string;
}

export type Shape<T> = (value: unknown, context: ValueContext) => T;

export const string: Shape<string> = (value, context) =>
  typeof value === "string" || typeof value !== "object" || value instanceof Date
    ? (context.getRawText(context.path) ?? String(value))
    : wrong(context, value, { en: "a string", zh: "字符串" });

export const className: Shape<string> = (value, context) => context.classNameHere(string(value, context));

export const integer: Shape<number> = (value, context) => {
  const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value;
  return Number.isInteger(number) ? (number as number) : wrong(context, value, { en: "an integer", zh: "整数" });
};

export const boolean: Shape<boolean> = (value, context) => {
  const lowerCase = String(value).toLowerCase();
  if (["true", "yes", "on"].includes(lowerCase)) return true;
  if (["false", "no", "off"].includes(lowerCase)) return false;
  return wrong(context, value, { en: "true or false", zh: "true 或 false" });
};

export const anything: Shape<NonNullable<unknown>> = (value) => value as NonNullable<unknown>;

export const map: Shape<Readonly<Record<string, unknown>>> = (value, context) => {
  if (!isRecord(value)) return wrong(context, value, { en: "a mapping", zh: "键值对" });
  context.locations.record(value, context.locate, context.path);
  return value;
};

export function oneOf<T extends string>(choices: readonly T[]): Shape<T> {
  return (value, context) => {
    const known = choices.find((choice) => choice === value);
    if (known !== undefined) return known;
    const near = findNearest(String(value), choices, 2);
    const list = choices.join(", ");
    const meant = near === null ? { en: "", zh: "" } : { en: `; did you mean ${near}?`, zh: `；是否应为 ${near}？` };
    return wrong(context, value, { en: `one of ${list}${meant.en}`, zh: `${list} 之一${meant.zh}` });
  };
}

export function listOf<T>(element: Shape<T>): Shape<readonly T[]> {
  return (value, context) => {
    if (!Array.isArray(value)) return wrong(context, value, { en: "a list", zh: "列表" });
    const made = value.map((each, index) => element(each, { ...context, path: [...context.path, index] }));
    context.locations.record(made, context.locate, context.path);
    return made;
  };
}

/** `name` describes the record in error messages. A key without a value counts as missing. */
export function record<T extends object>(
  name: Text,
  shapes: { readonly [K in keyof T]-?: Shape<NonNullable<T[K]>> },
  required: readonly (keyof T & string)[],
): Shape<T> {
  const known = Object.keys(shapes);
  return (value, context) => {
    const { path, locations, locate, faults } = context;
    if (!isRecord(value)) return wrong(context, value, { en: `${name.en} (a mapping)`, zh: `${name.zh}（键值对）` });
    const made: Record<string, unknown> = {};
    locations.record(made, locate, path);
    for (const [key, each] of Object.entries(value)) {
      const at: ValueContext = { ...context, path: [...path, key] };
      if (!known.includes(key)) faults.push(unknownKey(at, key, name, known));
      else if (each !== null) made[key] = shapes[key as keyof T](each, at);
    }
    // Do not report a required key as missing if its misspelling was already reported above.
    const meant = Object.keys(value).flatMap((key) => (known.includes(key) ? [] : (nearestKey(key, known) ?? [])));
    const missing = required.find((key) => (value[key] ?? null) === null && !meant.includes(key));
    if (missing !== undefined)
      faults.push({
        location: locate(path),
        what: { en: `${name.en} is missing ${missing}`, zh: `${name.zh} 缺少 ${missing}` },
        why: {
          en: `${name.en} requires ${required.join(", ")}`,
          zh: `${name.zh} 必须有 ${required.join("、")}`,
        },
      });
    return made as T;
  };
}

function wrong(context: ValueContext, value: unknown, wants: Text): never {
  const { path, locate, faults } = context;
  const key = path.findLast((part) => typeof part === "string") ?? "";
  const is = shown(value);
  faults.push({
    location: locate(path),
    what: { en: `${key === "" ? "the file" : key} is ${is}`, zh: `${key === "" ? "文件" : `${key} `}是 ${is}` },
    why: { en: `expected ${wants.en}`, zh: `应为${padLatinStart(wants.zh)}` },
  });
  return undefined as never;
}

function unknownKey({ path, locate }: ValueContext, key: string, name: Text, known: readonly string[]): Problem {
  const near = nearestKey(key, known);
  const list = known.join(", ");
  return {
    location: locate(path),
    what: { en: `unknown key ${shown(key)} in ${name.en}`, zh: `${name.zh} 不支持键 ${shown(key)}` },
    why:
      near === null
        ? { en: `valid keys: ${list}`, zh: `可用的键：${list}` }
        : { en: `you probably meant ${near}`, zh: `可能应为 ${near}` },
  };
}

function nearestKey(key: string, known: readonly string[]): string | null {
  return findNearest(key, known, 2);
}

function shown(value: unknown): string {
  return truncateText(writeJson(value) ?? String(value), shownMax);
}

const shownMax = 60;
