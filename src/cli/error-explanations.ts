/** Reads the explanations that `npm run docs` has extracted from the definitions of the errors. */
import type { Language } from "../platform/i18n/index.ts";
import extracted from "./error-explanations.json" with { type: "json" };

/** What each error code means, and what to do about it. */
export type Explanations = Readonly<Record<string, { readonly meaning: string; readonly hint: string }>>;

export function getErrorExplanations(language: Language): Explanations {
  return Object.fromEntries(
    extracted.map(({ code, meaning, hint }) => [code, { meaning: meaning[language], hint: hint[language] }]),
  );
}
