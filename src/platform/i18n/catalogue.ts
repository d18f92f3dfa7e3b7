/**
 * A user-facing message contains all its translations. It is written inline, or as a template in a catalogue. In a
 * template, `{name}` stands for a value, and `{name|noun}` for a number with an English noun: 1 slot, 2 slots.
 * `{name|entry|entries}` gives both forms. A missing translation and a missing value are type errors.
 */
import type { Language } from "./language.ts";

/** The same text in every language. */
export type Text = Readonly<Record<Language, string>>;

/** Templates by their keys. Write it `as const satisfies Catalogue`, so that the compiler can read them. */
export type Catalogue = Readonly<Record<string, Text>>;

export type TextValue = string | number | Text;

/** The values that a template needs. For a union of templates, these are the values of all. */
export type TextValues<Template extends Text> = { readonly [Name in Placeholders<Template[Language]>]: TextValue };

/** The values as the last argument of a call. A template without placeholders needs none. */
export type ValueArgs<Template extends Text> = [Placeholders<Template[Language]>] extends [never]
  ? [values?: Readonly<Record<string, never>>]
  : [values: TextValues<Template>];

/** The keys of the templates whose placeholders are all in `Names`. Use it for keys in tables and parameters. */
export type TextKey<Texts extends Catalogue, Names extends string = never> = {
  [Key in keyof Texts]: Placeholders<Texts[Key][Language]> extends Names ? Key : never;
}[keyof Texts];

/** Returns the text of a key in one language. */
export interface Translator<Texts extends Catalogue> {
  <Key extends keyof Texts>(key: Key, ...values: ValueArgs<Texts[Key]>): string;
  readonly language: Language;
}

export function createTranslator<const Texts extends Catalogue>(
  catalogue: Texts,
  language: Language,
): Translator<Texts> {
  const translate = (key: keyof Texts, values: Values = {}) => fill(catalogue[key] as Text, values, language);
  return Object.assign(translate, { language }) as Translator<Texts>;
}

/** Fills a template in every language. */
export function fillText<const Template extends Text>(template: Template, ...[values]: ValueArgs<Template>): Text {
  return fillStoredText(template, values ?? {});
}

/**
 * Fills a template with values that were stored as data.
 * The function that stored them must have checked them with `TextValues`.
 */
export function fillStoredText(template: Text, values: Values): Text {
  return { en: fill(template, values, "en"), zh: fill(template, values, "zh") };
}

/** Returns the translation for `language`. A plain string is returned unchanged. */
export function localize(language: Language, text: string | Text): string {
  return typeof text === "string" ? text : text[language];
}

type Values = Readonly<Record<string, TextValue>>;

/**
 * The placeholder names of a template. If the template is not a literal, the result is a sentence that explains the
 * mistake in the compiler's error.
 */
type Placeholders<Template extends string> = string extends Template
  ? "the template must be one literal, in a catalogue that is written as const"
  : ListNames<Template>;

type ListNames<Template> = Template extends `${string}{${infer Inside}}${infer Rest}`
  ? ToName<Inside extends `${infer Name}|${string}` ? Name : Inside> | ListNames<Rest>
  : never;

/** Only a single word in braces is a placeholder. Other braces, as in a code sample, are literal text. */
type ToName<Inside> = Inside extends "" | `${string}${" " | '"' | ","}${string}` ? never : Inside;

const placeholder = /\{(\w+)(?:\|([^|}]+))?(?:\|([^|}]+))?\}/g;

function fill(template: Text, values: Values, language: Language): string {
  return template[language].replaceAll(placeholder, (match, name: string, one?: string, many = `${one}s`) => {
    const value = values[name];
    if (value === undefined) return match;
    const shown = typeof value === "object" && value !== null ? value[language] : String(value);
    return one === undefined ? shown : `${shown} ${shown === "1" ? one : many}`;
  });
}
