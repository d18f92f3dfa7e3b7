/** Reads what `storm-lab lab verify` has printed. */
import assert from "node:assert/strict";

/** Each starter and each half-right answer must have failed as intended, and each solution must have passed. */
export function assertEveryStageHolds(printed: string): void {
  const stages = printed.split("\n").filter((line) => / (starter|solution|mistake ".*"): /.test(line));
  assert.ok(stages.length >= 2, printed);
  assert.deepEqual(
    stages.filter((line) => !line.startsWith("✓")),
    [],
  );
}
