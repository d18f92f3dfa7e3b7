import assert from "node:assert/strict";
import { it } from "node:test";
import { createCause } from "../../../../provision/doctor/apache/cause.ts";
import { warning } from "../../../../provision/doctor/finding.ts";
import { describeProblem } from "../../../../src/storm/health/index.ts";

it("a finding and a cause require the values of their message templates", () => {
  const finding = warning("SL-DOCTOR-FILE-MISTAKE", { problem: { en: "a tab", zh: "制表符" } }, "storm.yaml");
  assert.equal(describeProblem(finding).what.zh, "制表符");
  // @ts-expect-error the value is called problem
  warning("SL-DOCTOR-FILE-MISTAKE", { mistake: "a tab" }, "storm.yaml");
  // @ts-expect-error the text needs variable
  createCause("fails", "template-variable", 1);
});
