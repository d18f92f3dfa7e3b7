/** Reads what `storm-lab lab verify` has printed. */
import assert from "node:assert/strict";

/** Asserts that each starter and each partly correct answer failed as intended, and that each solution passed. */
export function assertEveryStageHolds(printed: string): void {
  const stages = printed.split("\n").filter((line) => / (starter|solution|mistake ".*"): /.test(line));
  assert.ok(stages.length >= 2, printed);
  assert.deepEqual(
    stages.filter((line) => !line.startsWith("✓")),
    [],
  );
}
