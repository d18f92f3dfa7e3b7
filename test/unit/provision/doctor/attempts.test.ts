/** Checks that no probe delays the others, and that a probe without a response is reported. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Attempts } from "../../../../provision/doctor/attempts.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";

describe("a probe of the doctor", () => {
  it("returns its result, or a fallback and a warning when it throws or times out", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const attempts = new Attempts(world.start({ host: "here" }).runtime);
    const pending = Promise.all([
      attempts.to("one", 0, () => Promise.resolve(1)),
      attempts.to("two", 0, () => Promise.reject(new Error("not now"))),
      attempts.to("three", 0, () => new Promise<number>(() => {})),
    ]);
    assert.deepEqual(await world.finish(pending, { what: "the answers", deadlineMs: 6000 }), [1, 0, 0]);
    const findings = attempts.findings().map(({ code, severity, values }) => [code, severity, values]);
    assert.deepEqual(findings, [
      ["SL-DOCTOR-UNCHECKED", "warning", { subject: "two", problem: "not now" }],
      [
        "SL-DOCTOR-UNCHECKED",
        "warning",
        { subject: "three", problem: { en: "timed out after 5000 ms", zh: "超时（5000 ms）" } },
      ],
    ]);
  });
});
