/**
 * Asserts something of all items of a list. `assert.ok(list.every(…))` cannot fail for an empty list,
 * so tests use this instead.
 */
import assert from "node:assert/strict";
import { inspect } from "node:util";

/**
 * Fails if `items` is empty, or if `holds` is false for one of them. The message shows the failing item, prefixed with
 * `what`.
 */
export function assertEvery<T>(items: Iterable<T>, holds: (item: T, index: number) => unknown, what?: string): void {
  const prefix = what === undefined ? "" : `${what}: `;
  let index = 0;
  for (const item of items) {
    if (!holds(item, index)) assert.fail(`${prefix}item ${index} is ${inspect(item)}, and fails ${holds}`);
    index++;
  }
  assert.ok(index > 0, `${prefix}the list is empty, so nothing was checked`);
}
