/** Lets a test identify a message by its catalogue key, so that rewording the message does not break the test. */
import type { Language, Text } from "../../src/platform/i18n/index.ts";
import { testLanguage } from "./language.ts";

/** Literal values, or patterns for them, by placeholder name. */
type Values = Readonly<Record<string, string | number | RegExp>>;

const placeholder = /\{(\w+)(?:\|([^|}]+))?(?:\|([^|}]+))?\}/g;

/**
 * Returns a pattern that matches a catalogue entry wherever it appears in a program's output, even if it was wrapped.
 * A placeholder that is missing from `values` matches any text within one line. Throws if `values` has a name that the
 * template lacks, because that value would never be checked.
 *
 * @example
 * assert.match(output, textPattern(texts.topologyKilled, { name: "words" }));
 */
export function textPattern(template: Text | string, values: Values = {}, language: Language = testLanguage): RegExp {
  const text = typeof template === "string" ? template : template[language];
  const unused = new Set(Object.keys(values));
  let source = "";
  let end = 0;
  for (const { 0: whole, 1: name = "", 2: one, 3: many = `${one}s`, index } of text.matchAll(placeholder)) {
    const value = values[name];
    unused.delete(name);
    source += toSource(text.slice(end, index)) + (value === undefined ? ".*?" : toSource(value));
    if (one !== undefined) source += `\\s+(?:${toSource(many)}|${toSource(one)})`;
    end = index + whole.length;
  }
  if (unused.size > 0) throw new Error(`"${text}" has no placeholder {${[...unused].join("}, {")}}`);
  return new RegExp(source + toSource(text.slice(end)));
}

/**
 * Returns a pattern that matches all of `parts` in this order, with anything between them.
 *
 * @example
 * await terminal.waitFor(inOrder(textPattern(texts.clusterUp), "node3", /\d+ slots/));
 */
export function inOrder(...parts: readonly (string | RegExp)[]): RegExp {
  return new RegExp(parts.map(toSource).join("[^]*"), "m");
}

/**
 * Returns a pattern whose source is the raw template. A value may be a pattern, a literal text or a catalogue entry.
 *
 * @example
 * await terminal.waitFor(pattern`● ${texts.live} +\d+`);
 */
export function pattern(source: TemplateStringsArray, ...values: readonly (Text | string | RegExp)[]): RegExp {
  const toPattern = (value: Text | string | RegExp) => (value instanceof RegExp ? value : textPattern(value));
  return new RegExp(String.raw(source, ...values.map((value) => toSource(toPattern(value)))), "m");
}

function toSource(value: string | number | RegExp): string {
  if (value instanceof RegExp) return `(?:${value.source})`;
  const source = String(value)
    .replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&")
    .replaceAll(/\s+/g, "\\s+")
    // Chinese wraps on either side of any character.
    .replaceAll(/[\u2014-\u201d\u3000-\u9fff\uff00-\uffef]+/g, (run) => `\\s*${[...run].join("\\s*")}\\s*`);
  return typeof value === "number" ? `(?<!\\d)${source}(?!\\d)` : source;
}
