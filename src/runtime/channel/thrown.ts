/** Carries whatever was thrown to another process or thread. */

import {
  type ErrorData,
  fromErrorData,
  getErrorMessage,
  getFailedInput,
  isStormLabError,
  setFailedInput,
  toErrorData,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** A thrown value as plain data. A structured copy would lose an error's name, and refuse some values. */
export type Thrown =
  | { readonly own: ErrorData; readonly stack: string; readonly input?: Text }
  | { readonly name: string; readonly message: string; readonly stack: string; readonly input?: Text }
  | { readonly value: unknown };

export function thrownToData(thrown: unknown): Thrown {
  const input = getFailedInput(thrown);
  const note = input === undefined ? {} : { input };
  if (isStormLabError(thrown)) return { own: toErrorData(thrown), stack: String(thrown.stack), ...note };
  if (thrown instanceof Error)
    return { name: String(thrown.name), message: getErrorMessage(thrown), stack: String(thrown.stack), ...note };
  return { value: ["object", "function", "symbol"].includes(typeof thrown) ? getErrorMessage(thrown) : thrown };
}

export function thrownFromData(data: Thrown): unknown {
  if ("value" in data) return data.value;
  const error =
    "own" in data ? Object.assign(fromErrorData(data.own), { stack: data.stack }) : Object.assign(new Error(), data);
  return setFailedInput(error, data.input);
}
