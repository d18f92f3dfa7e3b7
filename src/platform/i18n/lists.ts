/** Joins texts in every language at once. */
import { localize, type Text } from "./catalogue.ts";

/** Joins `parts` with each language's `separator`. A plain string is the same in all languages. */
export function joinTexts(parts: readonly (string | Text)[], separator: Text): Text {
  const join = (language: keyof Text) => parts.map((part) => localize(language, part)).join(separator[language]);
  return { en: join("en"), zh: join("zh") };
}

/**
 * Lists names as in a sentence.
 *
 * @example
 * joinNames(["node1", "node2", "node3"]); // { en: "node1, node2 and node3", zh: "node1、node2、node3" }
 */
export function joinNames(names: readonly (string | Text)[]): Text {
  const first = names.length < 2 ? [] : [joinTexts(names.slice(0, -1), { en: ", ", zh: "、" })];
  return joinTexts([...first, ...names.slice(-1)], { en: " and ", zh: "、" });
}
