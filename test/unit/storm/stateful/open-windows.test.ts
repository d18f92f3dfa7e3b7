/** Tests what a windowed bolt reports about its open windows. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { Duration } from "../../../../src/index.ts";
import { Windows } from "../../../../src/storm/stateful/windowing/windows.ts";

it("lists exactly the windows that a windowed bolt will still get", () => {
  const windows = new Windows<number>({ length: Duration.of(25), slide: Duration.of(10) }, 0, () => {});
  for (const atMs of [3, 15]) windows.add(atMs, atMs);
  while (windows.next(18) !== null);
  const listed = windows.listOpenEnds([100, 76]);
  for (const atMs of [76, 100]) windows.add(atMs, atMs);
  const endsMs: number[] = [];
  for (let window = windows.takeLast(); window !== null; window = windows.takeLast()) endsMs.push(window.endMs);
  assert.deepEqual(listed, endsMs);
  assert.deepEqual(listed, [20, 30, 80, 90, 100, 110, 120]);
});
