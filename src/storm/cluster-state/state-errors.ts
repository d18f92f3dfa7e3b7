/** Makes this module's errors from their codes. */

import { StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { stateErrorCodes } from "./error-codes.ts";

export function stateError(code: keyof typeof stateErrorCodes, what: Text, cause?: unknown): StormLabError {
  const { meaning, hint, zh } = stateErrorCodes[code];
  return new StormLabError({
    code,
    what,
    why: { en: meaning, zh: zh.meaning },
    hint: { en: hint, zh: zh.hint },
    cause,
  });
}
