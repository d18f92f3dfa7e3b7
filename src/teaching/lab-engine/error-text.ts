/** Puts an error into what a check reports. */
import { getErrorMessage, isStormLabError } from "../../platform/base/index.ts";
import { localize, type Text } from "../../platform/i18n/index.ts";

/** Returns what went wrong, in both languages. An error that has only an English text gives that one twice. */
export function describeError(error: unknown): Text {
  const what = isStormLabError(error) ? error.messages.what : getErrorMessage(error);
  return { en: localize("en", what), zh: localize("zh", what) };
}
