/** Generates the sentences of an endless text. A sentence depends only on its index, so all processes agree on it. */
const vocabulary = 60;
const wordsMin = 3;
const wordsSpread = 6;

export function generateSentence(index: number): string[] {
  const length = wordsMin + (mixBits(index) % wordsSpread);
  return Array.from({ length }, (_, position) => `w${mixBits(index * 31 + position + 7) % vocabulary}`);
}

/** Knuth's multiplicative hash. It spreads neighbouring numbers. */
function mixBits(number: number): number {
  return (Math.imul(number + 1, 0x9e3779b1) >>> 8) & 0xffff;
}
