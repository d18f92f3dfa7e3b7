/** Helpers for inline messages. They are outside i18n because it needs a package that topologies must not load. */
import type { Text } from "../i18n/index.ts";

/**
 * Returns a text that is the same in every language: the message of another program, a command line, or a piece of
 * code.
 */
export function verbatim(text: string): Text {
  return { en: text, zh: text };
}

/**
 * Returns a text that can follow a Chinese character.
 * A Latin word or a number needs a space there, and a Chinese word does not.
 */
export function padLatinStart(text: string): string {
  return /^[!-~]/.test(text) ? ` ${text}` : text;
}

/** Returns a number with its English noun: 1 slot, 2 slots. A catalogue writes `{count|slot}` for this. */
export function pluralize(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
