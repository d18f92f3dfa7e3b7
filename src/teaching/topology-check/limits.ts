/** The limits of a check, for TypeScript and for Java. None is a time, so a verdict does not depend on the machine. */
import type { Runner } from "./runner.ts";

export const limits = {
  /** A spout is stopped after this many tuples. */
  tuples: 500,
  /** A spout that has more than `tuples` is stopped anyway, so all further runs take only this many. */
  tuplesOfLimitedSpout: 100,
  /** The same with `--exhaustive`, whose number of runs grows with the input. */
  tuplesOfExhaustive: 20,
  /** Each run gets this many records of a topic of Kafka. */
  records: 100,
  /** The fault `failures` lets one message fail this often. */
  forcedFailures: 10,
  /**
   * A run is given up when one message has failed this often, and once more for each fault.
   * Forced failures do not count.
   */
  failures: 3,
  /** If bolts fail tuples, a message may fail this often in addition. */
  retries: 20,
  /** A run is given up when its code has thrown more often than this. */
  errors: 5,
  /** A run with more events would take too long to judge. */
  events: 1_000_000,
  /** Values that a spout has emitted more often than this are no sign of a replay. */
  repeats: 4,
} as const;

export interface RunCounts {
  /** The runs whose faults a seed decides. */
  readonly seeds: number;
  /** The pauses in a run with kills at rest. */
  readonly pauses: number;
  /** The further runs after one whose lost tuple has not mattered. */
  readonly followUps: number;
}

/** A real process takes seconds to start, so real workers get fewer runs and fewer kills in a run. */
export function getRunCounts(engine: Runner["engine"]): RunCounts {
  return engine === "simulator" ? { seeds: 12, pauses: 4, followUps: 60 } : { seeds: 2, pauses: 1, followUps: 4 };
}

/** How much is read of the check's own Redis and MySQL after a run. */
export const storedLimits = { tables: 100_000, rows: 100_000, cellLength: 1_000_000 } as const;
