/** Defines the texts of a problem: what was seen, the usual cause, and what a person can do. */
import type { Text } from "../../../platform/i18n/index.ts";

export type ProblemText = Readonly<Record<"what" | "why" | "hint", Text>>;
