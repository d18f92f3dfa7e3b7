/** Stores Storm's outcomes for the hand-written descriptions, so that `npm test` can compare with them without Java. */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { apacheStormVersion } from "../../scripts/interop/apache-storm-jars.ts";
import { compareOutcomes, formatMismatches } from "./compare.ts";
import type { Oracle } from "./oracle.ts";
import type { AnySuite, Outcome } from "./suite.ts";

export interface RecordedAnswer {
  readonly title: string;
  /** The version of Apache Storm that produced the outcome. */
  readonly version: string;
  /** The description's digest, which detects changes since the recording. */
  readonly digest: string;
  readonly outcome: Outcome<unknown>;
}

/** Returns Storm's recorded outcomes, keyed by example title. */
export function readRecording(suite: AnySuite): Map<string, RecordedAnswer> {
  const lines = readFileSync(getPath(suite), "utf8").trimEnd().split("\n");
  const answers = lines.map((line) => JSON.parse(line) as RecordedAnswer);
  return new Map(answers.map((answer) => [answer.title, answer]));
}

/** Runs each example twice on Storm, and records the outcomes. Throws if the two runs differ. */
export async function writeRecording(oracle: Oracle, suite: AnySuite): Promise<void> {
  const record = async ([title, description]: [string, unknown]) => {
    const [outcome, again] = await Promise.all([oracle.run(suite, description), oracle.run(suite, description)]);
    const { unexplained } = compareOutcomes({ ...suite, allowed: {} }, description, again, [outcome]);
    if (unexplained.length > 0)
      throw new Error(`Storm has two answers to "${title}":\n${formatMismatches(unexplained)}`);
    const answer: RecordedAnswer = { title, version: apacheStormVersion, digest: computeDigest(description), outcome };
    return `${JSON.stringify(answer)}\n`;
  };
  const lines = await Promise.all(Object.entries(suite.examples).map(record));
  writeFileSync(getPath(suite), lines.join(""));
}

export function computeDigest(description: unknown): string {
  return createHash("sha256").update(JSON.stringify(description)).digest("hex").slice(0, 16);
}

function getPath(suite: AnySuite): string {
  return join(import.meta.dirname, "recorded", `${suite.name}.jsonl`);
}
