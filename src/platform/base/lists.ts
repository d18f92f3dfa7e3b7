/** Helpers for lists of any length. A spread such as `push(...items)` overflows the stack at about 120,000 items. */

/** Adds the items to the end of the list. */
export function pushAll<T>(list: T[], items: Iterable<NoInfer<T>>): void {
  for (const item of items) list.push(item);
}

/** Returns the largest of the numbers and `floor`, as `Math.max` does. */
export function findMax(numbers: Iterable<number>, floor = Number.NEGATIVE_INFINITY): number {
  let max = floor;
  for (const number of numbers) max = Math.max(max, number);
  return max;
}

/** Returns the smallest number, as `Math.min` does: Infinity if there is none. */
export function findMin(numbers: Iterable<number>): number {
  let min = Number.POSITIVE_INFINITY;
  for (const number of numbers) min = Math.min(min, number);
  return min;
}
/**
 * Orders texts by their UTF-16 code units, as Java does.
 * Unlike `localeCompare`, it gives the same order on every machine.
 */
export function compareText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
