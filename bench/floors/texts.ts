/** The inputs: lines of eight words. They are the same in every run. */

const wordsPerLine = 8;
const vocabularyWords = 50_000;

/** Returns Chinese words with the skew of natural text. */
export function createNaturalText(lines: number): string {
  return createText(lines, createNaturalWords(0));
}

/**
 * Returns a function that draws words with the skew of natural text: a word's frequency is about inverse to its rank.
 * `latinShare` of the vocabulary has two to nine Latin letters, and the rest two or three Chinese characters.
 */
export function createNaturalWords(latinShare: number): () => string {
  let seed = 7;
  const random = (): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
  const draw = (first: number, count: number) => first + Math.floor(random() * count);
  const spell = (length: number, firstCode: number, codes: number) =>
    String.fromCharCode(...Array.from({ length }, () => draw(firstCode, codes)));
  const vocabulary = Array.from({ length: vocabularyWords }, () =>
    random() < latinShare ? spell(draw(2, 8), 0x61, 26) : spell(draw(2, 2), 0x4e00, 3000),
  );
  return () => vocabulary[Math.floor((vocabularyWords + 1) ** random()) - 1] as string;
}

/** Returns a text in which no word occurs twice. */
export function createDistinctText(lines: number): string {
  let next = 0;
  return createText(lines, () => `user-${next++}`);
}

function createText(lines: number, nextWord: () => string): string {
  return Array.from({ length: lines }, () => `${Array.from({ length: wordsPerLine }, nextWord).join(" ")}\n`).join("");
}
