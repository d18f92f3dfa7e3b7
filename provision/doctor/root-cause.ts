/** Puts a cluster's root cause before the doctor's other findings, and drops those that follow from it. */
import type { Finding } from "./finding.ts";

/** What the doctor's own checks find in a cluster that is stopped, or whose hosts cannot reach each other. */
const symptomCodes: ReadonlySet<Finding["code"]> = new Set([
  "SL-DOCTOR-UNCHECKED",
  "SL-DOCTOR-HOST-UNCHECKED",
  "SL-DOCTOR-HOST-UNREACHABLE",
  "SL-DOCTOR-HOST-LOOPBACK",
  "SL-DOCTOR-HOST-FOREIGN",
  "SL-DOCTOR-OLD-ADDRESS",
  "SL-DOCTOR-ZK-UNREACHABLE",
  "SL-DOCTOR-ZK-LOOPBACK",
  "SL-DOCTOR-DRPC",
]);

/** `findings` are those of one cluster. This code is pure. */
export function withoutSymptoms(findings: readonly Finding[]): readonly Finding[] {
  const cause = findings.find(({ isRootCause }) => isRootCause);
  if (cause === undefined) return findings;
  // Without its files, a node fails nearly every check, and the advice to repair each file by hand would mislead.
  if (cause.code === "SL-DOCTOR-FILES-MISSING" || cause.code === "SL-DOCTOR-FILES-DELETED") return [cause];
  return [cause, ...findings.filter((finding) => finding !== cause && !symptomCodes.has(finding.code))];
}
