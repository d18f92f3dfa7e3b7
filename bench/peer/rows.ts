/** The values that the measured spouts emit, by shape. java/rows.java has the same. */
import { sentences } from "../word-count/sentences.ts";
import type { Shape } from "./options.ts";

export type Rows = (index: number) => unknown[];

const distinctWords = 1_000_000;
const fatBytes = 10_240;
const longText = "x".repeat(200);
const numbers = [1, 2, 3, 4, 5];

export function createRows(shape: Shape): Rows {
  if (shape === "fat") return toRows(sentences.map((text) => text.repeat(fatBytes).slice(0, fatBytes)));
  if (shape === "mixed")
    return (index) => [sentences[index % sentences.length], index, index / 3, index % 2 === 0, longText, numbers];
  return toRows(createSentences(shape));
}

/** Returns the sentences that a word count emits again and again. */
export function createSentences(shape: Shape): readonly string[] {
  return shape === "distinct" ? createDistinctSentences() : sentences;
}

/** Every text is made from bytes, like the sentences of ./word-count; the reason is explained there. */
function toRows(texts: readonly string[]): Rows {
  const fresh = texts.map((text) => Buffer.from(text).toString("latin1"));
  return (index) => [fresh[index % fresh.length]];
}

/** The sentences have as many words as the five usual ones, but each word occurs once. */
function createDistinctSentences(): string[] {
  const texts: string[] = [];
  for (let word = 0; word < distinctWords; ) {
    const length = sentences[texts.length % sentences.length]!.split(" ").length;
    texts.push(Array.from({ length }, () => `word${word++}`).join(" "));
  }
  return texts;
}
