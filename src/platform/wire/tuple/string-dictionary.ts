/**
 * Deduplicates long strings within a frame. The first occurrence assigns a number to the string, and later occurrences
 * send only that number. Numbers are valid for one frame, so lost frames and restarted senders do not affect other
 * frames. Short strings are cheaper to resend; see short-strings.ts.
 */

/** A string's number is encoded as one byte. */
const slots = 256;

/** The table of numbered strings. The writer and the reader keep identical copies. */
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

/** Hashes a string to its dictionary number in constant time, using only its length and three of its characters. */
export function hashToSlot(text: string): number {
  const { length } = text;
  const letters = text.charCodeAt(0) ^ (text.charCodeAt(length >> 1) << 8) ^ (text.charCodeAt(length - 1) << 16);
  return Math.imul(letters ^ (length << 24), 0x9e3779b1) >>> 24;
}
