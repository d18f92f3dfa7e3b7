/** The five sentences of Storm's own word count. */
const literals = [
  "the cow jumped over the moon",
  "an apple a day keeps the doctor away",
  "four score and seven years ago",
  "snow white and the seven dwarfs",
  "i am at two with nature",
];

/**
 * The sentences, decoded from bytes like lines from a file or a socket. With string literals, V8 would cache the result
 * of `split` and skip the work that is measured.
 */
export const sentences: readonly string[] = literals.map((text) => Buffer.from(text).toString("latin1"));

export const wordsPerSentence = 6.4;

/** Where each of the five sentences begins among their 32 words, and where the last ends. */
const wordOffsets = [0, 6, 14, 20, 26, 32];
const reversedPrefix = Buffer.from(" word").reverse();
const zeroCode = "0".charCodeAt(0);

/**
 * Returns a function that generates the sentence for a row number. The words are word0, word1 and so on, and repeat
 * after `words` words. The sentences have the same lengths as the five standard ones. They are not cached.
 */
export function createNumberedSentences(words: number): (row: number) => string {
  const bytes = Buffer.alloc(256);
  return (row) => {
    const first = Math.floor(row / 5) * 32;
    // The text is written from its end, since the digits of a number come in that order.
    let at = bytes.length;
    for (let index = wordOffsets[(row % 5) + 1]! - 1; index >= wordOffsets[row % 5]!; index--) {
      let rest = ((first + index) % words) | 0;
      do {
        bytes[--at] = zeroCode + (rest % 10);
        rest = (rest / 10) | 0;
      } while (rest > 0);
      for (let letter = 0; letter < reversedPrefix.length; letter++) bytes[--at] = reversedPrefix[letter]!;
    }
    return bytes.toString("latin1", at + 1);
  };
}
