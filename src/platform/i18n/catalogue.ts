/**
 * Every text for people is in a catalogue, in all languages side by side. A missing translation is a type error. `{name}` stands for a
 * value. `{name|noun}` stands for a number with an English noun: 1 slot, 2 slots.
 */
import type { Language } from "./language.ts";

/** The same text in every language. */
export type Text = Readonly<Record<Language, string>>;

/** Returns the text in this language, or the only one that there is. */
export function localize(language: Language, text: string | Text): string {
  return typeof text === "string" ? text : text[language];
}

export type Catalogue<Key extends string> = Readonly<Record<Key, Text>>;

/** Returns the text of a key, with `values` for its `{name}`s. A name without a value stays. */
export type Translate<Key extends string> = (key: Key, values?: Readonly<Record<string, string | number>>) => string;

/** Also names its language, for texts that come from elsewhere than a catalogue. */
export type Translator<Key extends string> = Translate<Key> & { readonly language: Language };

export function createTranslator<Key extends string>(catalogue: Catalogue<Key>, language: Language): Translator<Key> {
  const translate: Translate<Key> = (key, values = {}) =>
    catalogue[key][language].replaceAll(/\{(\w+)(?:\|(\w+))?\}/g, (match, name: string, noun?: string) => {
      if (values[name] === undefined) return match;
      const value = String(values[name]);
      return noun === undefined ? value : `${value} ${noun}${value === "1" ? "" : "s"}`;
    });
  return Object.assign(translate, { language });
}
