/** Formats an error for a check's result. */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { localize, type Text } from "../../platform/i18n/index.ts";

/** Returns the error message in both languages, falling back to English. */
export function describeError(error: unknown): Text {
  const what = isStormLabError(error) ? error.messages.what : getErrorMessage(error);
  return { en: localize("en", what), zh: localize("zh", what) };
}
