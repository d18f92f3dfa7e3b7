/**
 * Marks a tuple tree as traced with a bit pattern in its root id, so that workers need no extra data to recognize it.
 */

/** The mark has 20 bits, so one in a million roots of a spout that is not being debugged is traced by chance. */
export const markMask = 0xfffff;
export const mark = 0x5702a;

export function isMarked(hi: number): boolean {
  return (hi & markMask) === mark;
}

/** Returns a high half that is guaranteed not to have the mark. */
export function removeMark(hi: number): number {
  return isMarked(hi) ? hi ^ 1 : hi;
}
