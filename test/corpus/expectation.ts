/**
 * Each topology of the corpus says in a comment what `storm-lab check` must find:
 * `// check: holds GUARANTEE`, `// check: unknown`, or `// check: fails CAUSE in COMPONENT, …`.
 */
import assert from "node:assert/strict";
import type { CheckReport } from "../../src/teaching/topology-check/index.ts";

/** `source`: the text of the topology's file. */
export function assertExpectation(source: string, report: CheckReport): void {
  const [, verdict, detail = ""] = /^\/\/ check: (holds|fails|unknown) ?(.*)/m.exec(source) ?? [];
  const findings = report.properties.flatMap((property) => property.findings);
  const summary = report.properties.map(({ name, verdict, reason }) => `${name} ${verdict} ${reason?.en ?? ""}`);
  const message = [...summary, ...findings.map(({ seed, sentence }) => `seed ${seed}: ${sentence.en}`)].join("\n");
  // Something counts twice in each topology that is only at least once.
  const mistakes = report.properties.flatMap(({ name, findings: own }) =>
    own
      .map(({ cause, component }) => `${cause} in ${component}`)
      .filter((each) => name !== "nothing-twice" || detail.includes(each)),
  );
  assert.deepEqual(new Set(mistakes), new Set(verdict === "fails" ? detail.split(", ") : []), message);
  if (verdict === "holds") assert.equal(report.guarantee, detail, message);
  if (verdict === "unknown") assert.equal(report.verdict, verdict, message);
}
