/** Puts an error into what a check reports. */
import { isStormLabError, messageOf } from "../../src/base/index.ts";
import { type Text, textIn } from "../../src/language/index.ts";

/** Returns what went wrong, in both languages. An error that has only an English text gives that one twice. */
export function describeError(error: unknown): Text {
  const what = isStormLabError(error) ? error.words.what : messageOf(error);
  return { en: textIn("en", what), zh: textIn("zh", what) };
}
