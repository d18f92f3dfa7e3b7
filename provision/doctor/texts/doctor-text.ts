/** Defines the texts of a finding: what was seen, the usual cause, and what a person can do. */
import type { ProblemText } from "../../../src/storm/health/index.ts";

export type DoctorText = ProblemText;

/** A cause in a file has no `why` of its own: its finding gives one. */
export type CauseText = Omit<DoctorText, "why">;
