/** Chooses the language that people read, keeps texts in all languages, and measures them on a terminal. */
export { type Catalogue, type Say, speaker, type Text, type Translator, textIn } from "./catalogue.ts";
export { cut, leftTable, padEnd, type Row, table } from "./columns.ts";
export { type Language, languageOf, languages } from "./language.ts";
export { translateDuration, translateScheduling } from "./storm-texts.ts";
export { joinedLines, widthOf, wrapped } from "./width.ts";
