/** The values that the measured spouts emit, by shape. java/rows.java is the Java version. */
import { createNaturalWords } from "../floors/texts.ts";
import { sentences } from "../word-count/sentences.ts";
import type { Shape } from "./options.ts";

export type Rows = (index: number) => unknown[];

const distinctWords = 1_000_000;
/** Several orders are needed, because a state that stores keys in insertion order would be read sequentially. */
const scatteredOrders = 4;
const naturalWords = 960_000;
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
  if (shape === "scattered") return createScatteredSentences();
  if (shape === "natural") return joinWords(naturalWords, createNaturalWords(0.5));
  return shape === "distinct" ? joinWords(distinctWords, nameWord) : sentences;
}

/** Converts texts to rows, decoding each from bytes. See bench/word-count/sentences.ts for the reason. */
function toRows(texts: readonly string[]): Rows {
  const fresh = texts.map((text) => Buffer.from(text).toString());
  return (index) => [fresh[index % fresh.length]];
}

/** Returns each word of a word count once. */
export function listWords(shape: Shape): readonly string[] {
  if (shape === "distinct" || shape === "scattered")
    return Array.from({ length: distinctWords }, (_, number) => nameWord(number));
  return [...new Set(createSentences(shape).flatMap((text) => text.split(" ")))];
}

function nameWord(number: number): string {
  return `word${number}`;
}

/** Joins `count` words into sentences of the same lengths as the five standard sentences. */
function joinWords(count: number, getWord: (index: number) => string): string[] {
  const lengths = sentences.map((text) => text.split(" ").length);
  const texts: string[] = [];
  for (let next = 0; next < count;) {
    const length = lengths[texts.length % lengths.length]!;
    texts.push(Array.from({ length }, () => getWord(next++)).join(" "));
  }
  return texts;
}

/** Creates sentences with shuffled words (Fisher-Yates shuffle, Park-Miller generator). */
function createScatteredSentences(): string[] {
  const words = new Int32Array(distinctWords).map((_, index) => index);
  let random = 1;
  return Array.from({ length: scatteredOrders }).flatMap(() => {
    for (let last = words.length - 1; last > 0; last--) {
      random = (random * 48_271) % 2_147_483_647;
      const other = random % (last + 1);
      const word = words[last]!;
      words[last] = words[other]!;
      words[other] = word;
    }
    return joinWords(words.length, (index) => nameWord(words[index]!));
  });
}
