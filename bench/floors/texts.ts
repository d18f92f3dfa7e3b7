/** The inputs: lines of eight words. They are the same in every run. */

const wordsPerLine = 8;
const vocabularyWords = 50_000;

/** Returns Chinese words with the skew of natural text: a word's frequency is about inverse to its rank. */
export function createNaturalText(lines: number): string {
  let seed = 7;
  const random = (): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
  const createCharacter = () => String.fromCharCode(0x4e00 + Math.floor(random() * 3000));
  const vocabulary = Array.from({ length: vocabularyWords }, () =>
    Array.from({ length: random() < 0.5 ? 2 : 3 }, createCharacter).join(""),
  );
  return createText(lines, () => vocabulary[Math.floor((vocabularyWords + 1) ** random()) - 1] as string);
}

/** Returns a text in which no word occurs twice. */
export function createDistinctText(lines: number): string {
  let next = 0;
  return createText(lines, () => `user-${next++}`);
}

function createText(lines: number, nextWord: () => string): string {
  return Array.from({ length: lines }, () => `${Array.from({ length: wordsPerLine }, nextWord).join(" ")}\n`).join("");
}
