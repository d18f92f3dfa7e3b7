/** Defines the texts of a finding: what was seen, the usual cause, and what a person can do. */
import type { ProblemText } from "../../../src/storm/health/index.ts";

export type DoctorText = ProblemText;

/** The messages of a problem in a file. The finding that wraps the problem provides `why`. */
export type CauseText = Omit<DoctorText, "why">;
