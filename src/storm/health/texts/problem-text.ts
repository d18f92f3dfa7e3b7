/** Defines the messages of a health problem: the symptom, the usual cause and the fix. */
import type { Text } from "../../../platform/i18n/index.ts";

export type ProblemText = Readonly<Record<"what" | "why" | "hint", Text>>;
