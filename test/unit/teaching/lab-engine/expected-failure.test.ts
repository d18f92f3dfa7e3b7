import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { listReasons, matchesFailure } from "../../../../src/teaching/lab-engine/expected-failure.ts";
import { describeNotRunning, refuse, withRunProblem } from "../../../../src/teaching/lab-engine/verdict.ts";

describe("an expected failure", () => {
  const en = 'counted 58 of 59 words in 1.5 s on node3; missing: "moon" (offset -7).';
  const seen = { reason: ["missing-words", [undefined, "missing-anchor"]], en, zh: "" };
  const matchesValues = (...values: (string | number)[]) => matchesFailure(seen, { reason: "missing-words", values });

  it("matches a reason of any part of the message, and never its words", () => {
    assert.ok(matchesFailure(seen, "missing-words"));
    assert.ok(matchesFailure(seen, "missing-anchor"));
    assert.ok(!matchesFailure(seen, "missing"));
    assert.ok(!matchesFailure({ en: "not-running", zh: "" }, "not-running"));
  });

  it("requires all of its reasons, but only one of its alternatives", () => {
    assert.ok(matchesFailure(seen, { reason: ["missing-anchor", "missing-words"] }));
    assert.ok(!matchesFailure(seen, { reason: ["missing-anchor", "not-running"] }));
    assert.ok(!matchesFailure(seen, { reason: "not-running", values: [58] }));
    assert.ok(matchesFailure(seen, ["not-running", { reason: "missing-words", values: [58] }]));
    assert.ok(!matchesFailure(seen, ["not-running", /^nothing/]));
    assert.ok(!matchesFailure(seen, []));
  });

  it("requires its values in order", () => {
    assert.ok(matchesValues(58, 59, 1.5, "node3", "moon", "(offset", -7));
    assert.ok(!matchesValues(59, 58));
    assert.ok(!matchesValues(58, 58));
  });

  it("matches only whole numbers and names", () => {
    for (const value of [5, 8, 1, 3, 7, "moo", "ode3", "m..n"]) assert.ok(!matchesValues(value), `${value}`);
  });

  it("may be a pattern for the English message, which can be matched repeatedly", () => {
    const pattern = /^counted 58/g;
    assert.ok(matchesFailure(seen, pattern) && matchesFailure(seen, pattern));
    assert.ok(!matchesFailure(seen, /^missing/));
  });
});

describe("the reasons of a verdict", () => {
  const verdict = refuse("no-output", "nothing was printed", "没有输出");

  it("come from its helpers", () => {
    assert.deepEqual(listReasons(verdict.seen), ["no-output"]);
    assert.deepEqual(listReasons(refuse(describeNotRunning("words")).seen), ["not-running"]);
    assert.deepEqual(listReasons(refuse("nothing was printed", "没有输出").seen), []);
  });

  it("include a run's warning, and are replaced by its fatal error", () => {
    const warned = withRunProblem(verdict, { severity: "warning", en: "slow", zh: "慢" });
    assert.deepEqual(listReasons(warned.seen), ["no-output", "run-warning"]);
    const failed = withRunProblem(verdict, { severity: "fatal", en: "SL-TOPOLOGY-EXPORT no export", zh: "" });
    assert.deepEqual(listReasons(failed.seen), ["run-fatal", "SL-TOPOLOGY-EXPORT"]);
  });
});
