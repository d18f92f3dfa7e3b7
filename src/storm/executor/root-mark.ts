/**
 * A spout marks a followed root in the high half of its id. So all workers know it, and no further data has to be sent.
 */

/** The mark has 20 bits. So one in a million roots of a spout that is not debugged is followed by chance. */
export const markMask = 0xfffff;
export const mark = 0x5702a;

export function isMarked(hi: number): boolean {
  return (hi & markMask) === mark;
}

/** Returns a random high half that surely lacks the mark. */
export function removeMark(hi: number): number {
  return isMarked(hi) ? hi ^ 1 : hi;
}
