/**
 * The limits of a check, for TypeScript and for Java. They are counts, not durations, so that a verdict does not depend
 * on the machine's speed.
 */
import type { Runner } from "./runner.ts";

export const limits = {
  /** A spout is stopped after this many tuples. */
  tuples: 500,
  /** The smaller limit for later runs of a spout that exceeded `tuples`, whose input is truncated anyway. */
  tuplesOfLimitedSpout: 100,
  /** The tuple limit with `--exhaustive`, where the number of runs grows with the input. */
  tuplesOfExhaustive: 20,
  /** The maximum number of records per Kafka topic. */
  records: 100,
  /** The number of times that a `failures` fault fails one message. */
  forcedFailures: 10,
  /**
   * A run is aborted when one message fails this many times. Each fault raises the limit by one, and injected failures
   * do not count.
   */
  failures: 3,
  /** The additional failures allowed per message if bolts fail tuples explicitly. */
  retries: 20,
  /** A run is aborted when user code throws more than this many times. */
  errors: 5,
  /** A run with more events would take too long to judge. */
  events: 1_000_000,
  /** Equal values do not indicate a replay if the spout emitted them more than this many times. */
  repeats: 4,
} as const;

export interface RunCounts {
  /** The number of runs with random faults. */
  readonly seeds: number;
  /** The number of pauses in a run with kills at rest. */
  readonly pauses: number;
  /** The number of additional runs after a dropped tuple did not affect the result. */
  readonly followUps: number;
  /** The maximum number of workers in a run with random faults. */
  readonly workers: number;
}

/** Returns the run counts for an engine. Real workers get fewer runs and kills, because they take seconds to start. */
export function getRunCounts(engine: Runner["engine"]): RunCounts {
  if (engine === "simulator") return { seeds: 12, pauses: 4, followUps: 60, workers: 4 };
  // The targeted faults already keep two JVMs running. Each additional worker would have to start a new one.
  return { seeds: 2, pauses: 1, followUps: 4, workers: engine === "java" ? 2 : 4 };
}

/** The limits for reading the check's private Redis and MySQL after a run. */
export const storedLimits = { tables: 100_000, rows: 100_000, cellLength: 1_000_000 } as const;
