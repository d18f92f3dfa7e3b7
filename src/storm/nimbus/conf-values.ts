/** Reads values of a conf that came over the wire: JSON objects, and numbers that may be missing. */

import { readJson } from "../../platform/base/index.ts";

export type ConfObject = Readonly<Record<string, unknown>>;

/** Throws `SyntaxError` when the text is no JSON object. */
export function parseJsonObject(text: string): ConfObject {
  const parsed: unknown = readJson(text);
  if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) {
    throw new SyntaxError("it is not a JSON object");
  }
  return parsed as ConfObject;
}

/** Returns `missing` when the key is absent, null or no number. */
export function getConfNumber(conf: ConfObject, key: string, missing: number): number {
  const value = Object.hasOwn(conf, key) ? conf[key] : undefined;
  return typeof value === "number" && Number.isFinite(value) ? value : missing;
}
