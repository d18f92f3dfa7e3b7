/** The assignment of a topology, as its workers see it. */

/** The tasks of each worker, keyed by worker number (0 … 2³¹−1), which is the same in all workers. */
export type TasksByWorker = ReadonlyMap<number, readonly number[]>;
