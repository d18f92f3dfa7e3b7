/** Patterns for output that many tests read, in the language of the test file. */
import assert from "node:assert/strict";
import { doctorMessages } from "../../src/cli/index.ts";
import { type ProblemCode, problemTexts } from "../../src/storm/health/index.ts";
import { resultsTexts } from "../../src/storm/results/index.ts";
import { testLanguage, textPattern } from "../kit/index.ts";

/** The labels of an error's second and third line, which a finding of the doctor has too. */
export const errorLabels = {
  why: doctorMessages.why[testLanguage].trim(),
  fix: doctorMessages.fix[testLanguage].trim(),
};

/** Matches the message of a problem, as `status`, `up` and `doctor` print it. */
export function problemPattern(
  code: ProblemCode,
  values: Parameters<typeof textPattern>[1] = {},
  language = testLanguage,
): RegExp {
  return textPattern(problemTexts[code].what, values, language);
}

/** Matches the heading of a table of counts. `rows` matches the lines that follow it. */
export function totalsPattern(
  name: string | RegExp,
  total: number | RegExp,
  distinct: number | RegExp,
  rows = /(?:)/,
): RegExp {
  const format = (value: number | RegExp) => (typeof value === "number" ? value.toLocaleString("en") : value);
  const { source } = textPattern(resultsTexts.inAll, { name, total: format(total), count: format(distinct) });
  return new RegExp(`^${source}\\s*\\n${rows.source}`, "m");
}

/** Returns what start-all.sh or stop-all.sh has printed after each of `ids`. It must be the same for all. */
export function readScriptOutcome(output: string, ids: readonly string[]): string {
  const [outcome, ...others] = new Set(ids.map((id) => new RegExp(`^${id} (.+)$`, "m").exec(output)?.[1]));
  assert.ok(outcome !== undefined && others.length === 0, output);
  return outcome;
}

/** Matches a message that names a component and one of its tasks, and then has `rest` in the same line. */
export function scopePattern(component: string, tasks: string, rest = ""): RegExp {
  return new RegExp(`\\W${component}\\W{1,3}task ${tasks}\\W.*${rest}`);
}
