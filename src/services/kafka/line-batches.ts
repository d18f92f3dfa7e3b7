/** Cuts lines into the batches in which they go to Kafka. This code is pure. */

/** Kafka refuses a batch above 1 MB. A character has at most three bytes, and a record about ten of its own. */
const batchCharsMax = 200_000;
const batchLinesMax = 2000;
const batchesPerSecond = 20;

/** Leaves out empty lines. `rate`: lines a second; null means no limit. */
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
