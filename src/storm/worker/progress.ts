/** What a worker reports about its progress, from which a local run tells that it has finished. */

/** The progress of a local run, which ends when all workers are idle and no component is buffering tuples. */
export interface LocalProgress extends WorkerProgress {
  /** True if the worker is idle, except that components may be buffering tuples. */
  readonly isAtRest: boolean;
  /** The smallest depth of a component that holds tuples. Null means that none does. */
  readonly keptAt: number | null;
  /** The smallest depth of a bolt whose last tick is due, or null if there is none. */
  readonly tickAt: number | null;
  /** True if a bolt whose last tick is due has inputs that it has not acked. */
  readonly waitsForTick: boolean;
}

/**
 * When all workers report the same progress twice in a row, and the sums of `sent` and `received` are equal, nothing is
 * left to do.
 */
export interface WorkerProgress {
  /** True if nothing is queued or pending, and the spouts are exhausted. */
  readonly quiet: boolean;
  /** Tuples sent to and received from other workers. */
  readonly sent: number;
  readonly received: number;
}
