/**
 * Parses and evaluates the field selectors of a join: `field`, `outer.inner` or `input:field`. Source of the form:
 * JoinBolt of Storm 2.8.
 */
import { isRecord } from "../../../platform/base/index.ts";
import type { Tuple } from "../../topology/index.ts";
import { invalidFieldError, notNestedError } from "./join-errors.ts";

export interface FieldSelector {
  /** The text that the user wrote. It is also the name of the output field. */
  readonly name: string;
  /** Null means any input that has the field. */
  readonly input: string | null;
  readonly field: string;
  /** The path to a nested value within the field. */
  readonly keys: readonly string[];
}

/** Throws SL-JOIN. */
export function parseFieldSelector(text: string): FieldSelector {
  if (typeof text !== "string") throw invalidFieldError(text);
  const name = text.trim().replace(/^:\s*/, "");
  const colon = name.indexOf(":");
  const path = name.slice(colon + 1).trim();
  const [field = "", ...keys] = path.split(".");
  if (field === "" || keys.includes("")) throw invalidFieldError(text);
  return { name, input: colon < 0 ? null : name.slice(0, colon).trim(), field, keys };
}

/** Null if the tuple has no such value. Throws SL-JOIN-FIELD if a key is looked up in a value that has no keys. */
export function readField({ name, field, keys }: FieldSelector, tuple: Tuple): unknown {
  let value = tuple.contains(field) ? tuple.getValueByField(field) : null;
  for (const key of keys) {
    if (value === null || value === undefined) return null;
    if (value instanceof Map) value = value.get(key);
    else if (isRecord(value)) value = Object.hasOwn(value, key) ? value[key] : null;
    else throw notNestedError(name, key, value);
  }
  return value ?? null;
}
