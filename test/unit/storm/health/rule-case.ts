/** Defines a row of the tables that rules.test.ts checks. */
import type { HealthFacts } from "../../../../src/storm/health/index.ts";

/**
 * A test case. `problems` lists each expected problem's severity, code and subject. `text` must match their messages
 * and hints.
 */
export type Case = readonly [title: string, facts: HealthFacts, problems: string, text?: RegExp];
