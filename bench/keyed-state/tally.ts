/** Compares what a topology has counted with the truth. Keys are numbered from 0. */
import type { Tally } from "./options.ts";

/** Notes one key that a task has. */
export function addToTally(tally: Tally, key: number, found: number | undefined, expected: number): void {
  if (found !== expected) {
    tally.wrong ??= `key ${key} has ${found} instead of ${expected}`;
    return;
  }
  tally.right++;
  tally.numbers += key;
}

/** Describes what is wrong, unless the tasks together have each of `keys` keys once, with its right value. */
export function findWrongTally(tallies: readonly Tally[], keys: number): string | undefined {
  const wrong = tallies.find((tally) => tally.wrong !== undefined)?.wrong;
  if (wrong !== undefined) return wrong;
  const right = tallies.reduce((sum, tally) => sum + tally.right, 0);
  if (right !== keys) return `${right} keys instead of ${keys}`;
  const numbers = tallies.reduce((sum, tally) => sum + tally.numbers, 0);
  return numbers === (keys * (keys - 1)) / 2 ? undefined : "one key is missing, and two tasks have another";
}
