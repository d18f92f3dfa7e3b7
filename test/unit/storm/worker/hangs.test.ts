/** Checks which calls count as hangs. This file stands in for user code. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { openTaskScope } from "../../../../src/storm/executor/index.ts";
import { createHangDetector } from "../../../../src/storm/worker/index.ts";

/** Polls once a second for 200 s. `seen` returns for how long the loop is blocked, and how many calls have begun. */
function listReportedSecs(seen: (second: number) => readonly [blockedSecs: number, calls: number]): number[] {
  const reported: number[] = [];
  const find = createHangDetector(20, ({ text }) =>
    reported.push(Number(/^component "b" \(task 2\) .* for (\d+) s/.exec(text.en)?.[1])),
  );
  const scope = { componentId: "b", taskIds: [2], calls: 0 };
  for (let second = 0; second <= 200; second++) {
    const [blockedSecs, calls] = seen(second);
    scope.calls = calls;
    openTaskScope(scope).runInAsyncScope(find, null, blockedSecs);
  }
  return reported;
}

describe("a hang", () => {
  it("is reported repeatedly, at intervals that grow to one minute", () => {
    assert.deepEqual(
      listReportedSecs((second) => [second, 1]),
      [20, 40, 80, 140, 200],
    );
  });

  it("is not reported for many slow calls in one step", () => {
    assert.deepEqual(
      listReportedSecs((second) => [second, Math.floor(second / 15)]),
      [],
    );
  });

  it("is not reported for one slow call in each step", () => {
    assert.deepEqual(
      listReportedSecs((second) => [second % 15, 1]),
      [],
    );
  });
});
