/** Selects the user's language, translates messages, and measures their width on a terminal. */
export {
  type Catalogue,
  createTranslator,
  fillStoredText,
  fillText,
  localize,
  type Text,
  type TextKey,
  type TextValue,
  type TextValues,
  type Translator,
  type ValueArgs,
} from "./catalogue.ts";
export { formatLeftTable, formatTable, padEnd, type Row, truncateLine } from "./columns.ts";
export { detectLanguage, type Language, languages } from "./language.ts";
export { joinNames, joinTexts } from "./lists.ts";
export { sharedPhases } from "./phase-texts.ts";
export { displayWidth, unwrapLines, wrapText } from "./width.ts";
