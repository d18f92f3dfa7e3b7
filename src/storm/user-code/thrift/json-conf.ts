/**
 * Writes a conf as JSON, as Storm carries it. A value that JSON would lose or change is refused, since a worker would get another value.
 */
import { exitCodes, getErrorMessage, readJson, StormLabError, writeJson } from "../../../platform/base/index.ts";
import type { Conf } from "../../topology/index.ts";

/** `where`: a text such as `the topology's conf`. Throws SL-CONF-JSON. */
export function confToJson(conf: Conf, where: string): string {
  validateJsonConf(conf, where);
  return writeJson(conf);
}

/** Throws SL-CONF-JSON if JSON cannot hold a value of the conf. */
export function validateJsonConf(conf: Conf, where: string): void {
  for (const [key, value] of Object.entries(conf)) check(value, key, where, []);
}

/** Throws SL-CONF-JSON. */
export function confFromJson(text: string, where: string): Conf {
  let value: unknown;
  try {
    value = readJson(text);
  } catch (error) {
    throw confJsonError(where, getErrorMessage(error));
  }
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw confJsonError(where, "it is not an object");
  return Object.freeze(value as Conf);
}

function check(value: unknown, path: string, where: string, above: readonly unknown[]): void {
  if (value === null || ["string", "boolean", "bigint"].includes(typeof value)) return;
  // JSON leaves out such a key, which means the same. In a list the value would become null.
  if (value === undefined && !Array.isArray(above.at(-1))) return;
  if (typeof value === "number") {
    if (!Number.isFinite(value)) throw confJsonError(where, `${path} is ${value}`);
    return;
  }
  if (typeof value !== "object") throw confJsonError(where, `${path} is of type ${typeof value}`);
  if (above.includes(value)) throw confJsonError(where, `${path} contains itself`);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (!Array.isArray(value) && prototype !== Object.prototype && prototype !== null)
    throw confJsonError(where, `${path} is a ${(prototype as object).constructor.name}`);
  for (const [key, item] of Object.entries(value)) check(item, `${path}.${key}`, where, [...above, value]);
}

function confJsonError(where: string, reason: string): StormLabError {
  return new StormLabError({
    code: "SL-CONF-JSON",
    what: `${where} cannot be written as JSON: ${reason}`,
    why: "a conf reaches the workers as JSON: strings, finite numbers, true, false, null, lists and plain objects",
    hint: "give a value of these kinds, or make the object in open or prepare",
    exitCode: exitCodes.usage,
  });
}
