/** Says in one line what has failed, in the language of the dashboard. */
import { getErrorMessage, isStormLabError, verbatim } from "../../platform/base/index.ts";
import type { Language, Text } from "../../platform/i18n/index.ts";

export function formatFailure(error: unknown, language: Language): string {
  return `✗ ${isStormLabError(error) ? error.messages.what[language] : getErrorMessage(error)}`;
}

/** A failed request also gives its reason, since that has the answer of the daemon. */
export function describeFailedRequest(error: unknown): Text {
  if (!isStormLabError(error)) return verbatim(getErrorMessage(error));
  const { what, why } = error.messages;
  return { en: `${what.en}: ${why.en}`, zh: `${what.zh}：${why.zh}` };
}
