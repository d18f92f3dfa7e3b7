/**
 * The flow control rule of storm-lab's sources: the records in flight must complete within the timeout, and a failure
 * halves their limit. `InFlightLimit` applies it to tuples, and Trident's `BatchSizer` to batches. This code is pure.
 */

/** The assumed time per record until the sink has been measured. */
const unknownSinkRecordMs = 2000;

/** Returns the number of records to begin with. That is 15 for the default timeout. */
export function computeFirstSize(timeoutMs: number, recordMs = unknownSinkRecordMs): number {
  return Math.ceil(timeoutMs / recordMs);
}

/** Returns how many records take `wantedMs` at the measured speed, but at most `factorMax` times as many as before. */
export function fitSize(records: number, tookMs: number, wantedMs: number, factorMax: number): number {
  return Math.ceil(records * Math.min(factorMax, wantedMs / tookMs));
}

export function halveSize(records: number): number {
  return Math.ceil(records / 2);
}
