/**
 * A frame carries a long string only once, however often it repeats. The first time, the string comes with a number.
 * After that the number alone comes, and the receiver hands out the same string object. The numbers hold for one frame.
 * So a lost frame takes no strings from other frames, and a sender may be restarted at any time.
 * Short strings are cheaper to send again: see short-strings.ts.
 */

/** A number is one byte. */
const slots = 256;

/** Writer and reader each have such a table, with the same strings under the same numbers. */
export class StringDictionary {
  readonly #texts = new Array<string | null>(slots).fill(null);
  #isEmpty = true;

  /** Returns null when no string has this number. */
  get(number: number): string | null {
    return this.#texts[number] ?? null;
  }

  set(number: number, text: string): void {
    this.#texts[number] = text;
    this.#isEmpty = false;
  }

  forget(): void {
    if (!this.#isEmpty) this.#texts.fill(null);
    this.#isEmpty = true;
  }
}

/**
 * Returns the number for a string. It looks at the length and at three characters, so its cost does not
 * grow with the string.
 */
export function hashToSlot(text: string): number {
  const { length } = text;
  const letters = text.charCodeAt(0) ^ (text.charCodeAt(length >> 1) << 8) ^ (text.charCodeAt(length - 1) << 16);
  return Math.imul(letters ^ (length << 24), 0x9e3779b1) >>> 24;
}
