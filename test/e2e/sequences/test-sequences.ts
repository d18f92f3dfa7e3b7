/** Runs command sequences as tests. A failing sequence is shrunk to a shorter one (docs/design/code.md). */
import { cp, mkdir, writeFile } from "node:fs/promises";
import type { TestContext } from "node:test";
import { timeouts } from "../../kit/index.ts";
import { formatSequence, type Sequence, shrinkSequence } from "../../kit/sequences/sequence.ts";
import { runtime } from "../zookeeper-process.ts";
import { type Outcome, SequenceRun } from "./sequence-run.ts";
import type { SequenceSite } from "./site.ts";

type CreateSite = () => Promise<SequenceSite>;

interface Result {
  /** The sequence, truncated after the failing step. */
  readonly sequence: Sequence;
  readonly outcomes: readonly Outcome[];
  /** The commands, and what went wrong, or null if the sequence has passed. */
  readonly failure: string | null;
}

/** The time limit for starting new shrink candidates. 0 disables shrinking. */
const shrinkMs = Number(process.env.STORM_LAB_SHRINK_SECONDS ?? 120) * 1000;
/** A folder that gets the logs and the reports of each sequence that fails. */
const logsFolder = process.env.STORM_LAB_KEEP_LOGS;

/** Runs the sequences with the parent test's `concurrency`, and returns their outcomes. */
export async function testSequences(
  context: TestContext,
  sequences: readonly Sequence[],
  createSite: CreateSite,
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  const test = async (sequence: Sequence) => {
    const result = await runSequence(sequence, createSite);
    outcomes.push(...result.outcomes);
    if (result.failure === null) return;
    const shortest = await shrinkFailure(result, createSite);
    const replay = `STORM_LAB_SEQUENCES="${formatSequence(shortest.sequence)}" npm run soak -- sequences`;
    throw new Error(`${replay}\n${shortest.failure}`);
  };
  await Promise.all(sequences.map((sequence) => context.test(formatSequence(sequence), () => test(sequence))));
  context.diagnostic(`${context.name}: ${sequences.length} sequences`);
  for (const group of ["done", "refused", "totals"]) {
    const names = outcomes.filter((outcome) => outcome.group === group).map(({ name }) => name);
    const counts = [...Map.groupBy(names.sort(), (name) => name)].map(([name, all]) => `${all.length} × ${name}`);
    context.diagnostic(`  ${group}: ${counts.join(", ") || "none"}`);
  }
  return outcomes;
}

async function shrinkFailure(failed: Result, createSite: CreateSite): Promise<Result> {
  const endMs = runtime.clock.monotonicMs() + shrinkMs;
  let shortest = failed;
  await shrinkSequence(failed.sequence, async (candidate) => {
    if (runtime.clock.monotonicMs() >= endMs) return false;
    const result = await runSequence(candidate, createSite);
    if (result.failure !== null) shortest = result;
    return result.failure !== null;
  });
  return shortest;
}

async function runSequence(sequence: Sequence, createSite: CreateSite): Promise<Result> {
  await using site = await createSite();
  const run = new SequenceRun(site, sequence);
  try {
    await run.run();
    return { sequence, outcomes: run.outcomes, failure: null };
  } catch (error) {
    const begun = { ...sequence, steps: sequence.steps.slice(0, run.stepsBegun) };
    const failure = [...run.transcript, String(error)].join("\n");
    if (logsFolder !== undefined) await keepLogs(site, `${formatSequence(begun)}\n${failure}\n`);
    return { sequence: begun, outcomes: run.outcomes, failure };
  }
}

async function keepLogs(site: SequenceSite, failure: string): Promise<void> {
  const folder = `${logsFolder}/${site.folder.split("/").at(-1)}`;
  await using logs = site.start(["logs", "-n", "10000", "--cluster", site.cluster]);
  await logs.exit(timeouts.command);
  await mkdir(folder, { recursive: true });
  await writeFile(`${folder}/failure.txt`, failure);
  await writeFile(`${folder}/logs.txt`, logs.stdout);
  await cp(`${site.folder}/reports.ndjson`, `${folder}/reports.ndjson`);
}
