/** Compares what a topology has counted with the expected counts. Keys are numbered from 0. */
import type { Tally } from "./options.ts";

/** Records one of a task's keys in the tally. */
export function addToTally(tally: Tally, key: number, found: number | undefined, expected: number): void {
  if (found !== expected) {
    tally.wrong ??= `key ${key} has ${found} instead of ${expected}`;
    return;
  }
  tally.right++;
  tally.numbers += key;
}

/** Returns an error description unless each of the `keys` keys occurs exactly once, with the correct value. */
export function findWrongTally(tallies: readonly Tally[], keys: number): string | undefined {
  const wrong = tallies.find((tally) => tally.wrong !== undefined)?.wrong;
  if (wrong !== undefined) return wrong;
  const right = tallies.reduce((sum, tally) => sum + tally.right, 0);
  if (right !== keys) return `${right} keys instead of ${keys}`;
  const numbers = tallies.reduce((sum, tally) => sum + tally.numbers, 0);
  return numbers === (keys * (keys - 1)) / 2 ? undefined : "one key is missing, and two tasks have another";
}
