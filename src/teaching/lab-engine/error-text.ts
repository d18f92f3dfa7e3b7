/** Formats an error for a check's result. */

import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { localize } from "../../platform/i18n/index.ts";
import type { Observation } from "./expected-failure.ts";

/** Returns the error message in both languages, falling back to English. Its reason is the error's code, if any. */
export function describeError(error: unknown): Observation {
  const what = isStormLabError(error) ? error.messages.what : getErrorMessage(error);
  return { ...(isStormLabError(error) && { reason: error.code }), en: localize("en", what), zh: localize("zh", what) };
}

/** Returns the first error code in a line of output, such as `SL-TOPOLOGY-EXPORT`. */
export function findErrorCode(line: string): string | undefined {
  return /\bSL(-[A-Z\d]+)+\b/.exec(line)?.[0];
}
