/** Splits lines into batches for sending to Kafka. This code is pure. */

/** Keeps a batch under Kafka's 1 MB limit, at up to three bytes per character and about ten of overhead per record. */
const batchCharsMax = 200_000;
const batchLinesMax = 2000;
const batchesPerSecond = 20;

/** Yields batches without empty lines. `rate` is in lines per second, or null for no limit. */
export function* splitIntoBatches(lines: readonly string[], rate: number | null): Generator<string[]> {
  const linesMax = Math.min(batchLinesMax, Math.ceil((rate ?? Infinity) / batchesPerSecond));
  let batch: string[] = [];
  let chars = 0;
  for (const line of lines) {
    if (line === "") continue;
    if (batch.length >= linesMax || (batch.length > 0 && chars + line.length > batchCharsMax)) {
      yield batch;
      batch = [];
      chars = 0;
    }
    batch.push(line);
    chars += line.length;
  }
  if (batch.length > 0) yield batch;
}
