/** Puts a cluster's root cause before the doctor's other findings, and drops its symptoms. This code is pure. */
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

/** The other checks that a full disk fails. Their advice differs, such as to choose another folder. */
const fullDiskSymptomCodes: ReadonlySet<Finding["code"]> = new Set(["SL-DOCTOR-DISK", "SL-DOCTOR-HOST-HOME"]);

/** `findings` are those of one cluster. */
export function withoutSymptoms(findings: readonly Finding[]): readonly Finding[] {
  const cause = findings.find(({ isRootCause }) => isRootCause);
  const fullDisks = findings.filter(isFullDisk);
  // Without its files, a node fails nearly every check, and the advice to repair each file by hand would mislead.
  if (cause?.code === "SL-DOCTOR-FILES-MISSING" || cause?.code === "SL-DOCTOR-FILES-DELETED")
    return [...fullDisks, cause];
  const isSymptom = ({ code, on }: Finding) =>
    (cause !== undefined && symptomCodes.has(code)) ||
    (fullDiskSymptomCodes.has(code) && fullDisks.some((disk) => disk.on === on));
  return sortCausesFirst(findings.filter((finding) => !isSymptom(finding)));
}

/** A full disk comes even before a root cause, because no repair can work until there is room. */
export function sortCausesFirst(findings: readonly Finding[]): Finding[] {
  const getRank = (finding: Finding) => 2 * Number(isFullDisk(finding)) + Number(finding.isRootCause === true);
  return findings.toSorted((a, b) => getRank(b) - getRank(a));
}

function isFullDisk({ code }: Finding): boolean {
  return code === "SL-DOCTOR-HOST-FULL";
}
