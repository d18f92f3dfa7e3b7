/** Defines the messages of a mistake in a file. The problem that wraps the mistake provides `why`. */
import type { ProblemText } from "../../../src/storm/health/index.ts";

export type CauseText = Omit<ProblemText, "why">;
