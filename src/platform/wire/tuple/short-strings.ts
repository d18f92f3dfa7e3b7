/**
 * A direct-mapped cache of short decoded strings, since words repeat. A hit avoids an allocation and reuses the
 * string's cached hash. Measured: a third faster than creating a new string.
 */

/** Longer strings rarely repeat. */
export const shortStringTableLimit = 24;

/** Must be a power of two. 4,096 strings of 24 characters take some 200 KiB. */
const slots = 4096;

export class ShortStrings {
  readonly #table: string[] = new Array<string>(slots).fill("");

  /**
   * Returns the Latin-1 string at `position`. `length` must be ≤ `shortStringTableLimit`, and the bytes must be in
   * bounds.
   */
  read(bytes: Buffer, position: number, length: number): string {
    let hash = length;
    for (let i = 0; i < length; i++) hash = (Math.imul(hash, 31) + bytes[position + i]!) | 0;
    const slot = (hash ^ (hash >>> 15)) & (slots - 1);
    const known = this.#table[slot]!;
    if (known.length === length) {
      let i = 0;
      while (i < length && known.charCodeAt(i) === bytes[position + i]) i++;
      if (i === length) return known;
    }
    const made = bytes.toString("latin1", position, position + length);
    this.#table[slot] = made;
    return made;
  }
}
