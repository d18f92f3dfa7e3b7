/** Defines the texts of a finding: what was seen, the usual cause, and what a person can do. */
import type { Text } from "../../../src/platform/i18n/index.ts";

export type DoctorText = Readonly<Record<"what" | "why" | "hint", Text>>;

/** A cause in a file has no `why` of its own: its finding gives one. */
export type CauseText = Omit<DoctorText, "why">;
