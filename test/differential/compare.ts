/** Compares storm-lab's outcome of a description with Apache Storm's. */
import { isDeepStrictEqual } from "node:util";
import { StormLabError } from "../../src/platform/base/index.ts";
import type { AnySuite, Mismatch, Observations, Outcome } from "./suite.ts";

export type AnyMismatch = Mismatch<unknown, unknown>;

export interface Comparison {
  /** The mismatches that no allowed difference explains. */
  readonly unexplained: readonly AnyMismatch[];
  /** The ids of the allowed differences that were seen. */
  readonly allowed: readonly string[];
}

/**
 * Error codes that indicate a fault in storm-lab or in the test, not a rejected topology. They fail the test even if
 * Storm also raises an error.
 */
const faultCodes = /^SL-(BUG|DEADLINE|SIM-)/;

export async function runOnStormLab(suite: AnySuite, description: unknown): Promise<Outcome<unknown>> {
  try {
    // Round-trip the result through JSON, because Storm's result arrives as JSON too.
    return { result: JSON.parse(JSON.stringify(await suite.run(description))) };
  } catch (error) {
    if (!(error instanceof StormLabError) || faultCodes.test(error.code)) throw error;
    return { error: `${error.code} ${error.message}` };
  }
}

/** Compares outcomes, skipping observations that vary between Storm's own runs. */
export function compareOutcomes(
  suite: AnySuite,
  description: unknown,
  stormLab: Outcome<unknown>,
  [storm, ...repeats]: readonly [Outcome<unknown>, ...Outcome<unknown>[]],
): Comparison {
  const listDifferent = (other: Outcome<unknown>) => listMismatches(suite, description, storm, other);
  const undetermined = new Set(repeats.flatMap(listDifferent).map(({ name }) => name));
  const unexplained: AnyMismatch[] = [];
  const allowed = new Set<string>();
  for (const mismatch of listDifferent(stormLab)) {
    if (undetermined.has(mismatch.name)) continue;
    const id = Object.entries(suite.allowed).find(([, isAllowed]) => isAllowed(mismatch))?.[0];
    if (id === undefined) unexplained.push(mismatch);
    else allowed.add(id);
  }
  return { unexplained, allowed: [...allowed] };
}

export function formatMismatches(mismatches: readonly AnyMismatch[]): string {
  return mismatches.map(formatMismatch).join("\n");
}

function formatMismatch({ name, storm, stormLab, outcomes }: AnyMismatch): string {
  const format = (value: unknown, outcome: Outcome<unknown>) =>
    "error" in outcome ? outcome.error : JSON.stringify(value);
  return `${name}\n  Storm:     ${format(storm, outcomes.storm)}\n  storm-lab: ${format(stormLab, outcomes.stormLab)}`;
}

function listMismatches(
  suite: AnySuite,
  description: unknown,
  storm: Outcome<unknown>,
  stormLab: Outcome<unknown>,
): AnyMismatch[] {
  const hasError = "error" in storm || "error" in stormLab;
  const observe = (outcome: Outcome<unknown>): Observations =>
    hasError || "error" in outcome ? { error: "error" in outcome } : suite.observe(description, outcome.result);
  const theirs = observe(storm);
  const ours = observe(stormLab);
  return [...new Set([...Object.keys(theirs), ...Object.keys(ours)])]
    .filter((name) => !isDeepStrictEqual(theirs[name], ours[name]))
    .map((name) => ({ description, name, storm: theirs[name], stormLab: ours[name], outcomes: { storm, stormLab } }));
}
