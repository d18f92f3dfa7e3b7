/** Makes this module's errors from their codes. */
import { StormLabError } from "../../platform/base/index.ts";
import { stateErrorCodes } from "./error-codes.ts";

export function stateError(code: keyof typeof stateErrorCodes, what: string, cause?: unknown): StormLabError {
  const { meaning, hint } = stateErrorCodes[code];
  return new StormLabError({ code, what, why: meaning, hint, cause });
}
