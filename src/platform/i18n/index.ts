/** Chooses the language that people read, keeps texts in all languages, and measures them on a terminal. */
export {
  type Catalogue,
  createTranslator,
  localize,
  type Text,
  type Translate,
  type Translator,
} from "./catalogue.ts";
export { formatLeftTable, formatTable, padEnd, type Row, truncateLine } from "./columns.ts";
export { detectLanguage, type Language, languages } from "./language.ts";
export { translateDuration, translateScheduling } from "./storm-texts.ts";
export { displayWidth, unwrapLines, wrapText } from "./width.ts";
