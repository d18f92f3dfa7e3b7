/** Decides whether a bolt can continue saved windows with another length or slide. This code is pure. */
import type { WindowShape } from "./windows.ts";

/**
 * Returns true if the first windows of the new shape could need tuples that the old windows have released, and would
 * therefore have totals that are too low. `keepsSeen` is false if only the tuples that no window has processed are
 * carried over, as in Java.
 */
export function needsReleasedTuples(before: WindowShape, after: WindowShape, keepsSeen: boolean): boolean {
  if (isTumbling(before) && isTumbling(after) && before.length.unit === after.length.unit)
    // Time windows are aligned to the epoch, so only a divisor keeps the boundary at which the old ones have stopped.
    return before.length.unit === "ms" && before.length.value % after.length.value !== 0;
  if (!isSame(before.slide, after.slide) || before.length.unit !== after.length.unit) return true;
  return keepsSeen ? after.length.value > before.length.value : after.length.value !== before.length.value;
}

function isTumbling({ length, slide }: WindowShape): boolean {
  return isSame(length, slide);
}

function isSame(a: WindowShape["length"], b: WindowShape["length"]): boolean {
  return a.unit === b.unit && a.value === b.value;
}
