/**
 * Allocates many long-lived batches, and then short-lived batches. Prints how many bytes the short-lived batches added
 * to V8's old generation.
 */
import { getHeapSpaceStatistics } from "node:v8";
import { realThreads } from "../../../src/runtime/real/threads.ts";

if (process.argv[2] === "tuned") realThreads.tuneCompiler();

const readOldBytes = () =>
  getHeapSpaceStatistics().find(({ space_name }) => space_name === "old_space")?.space_used_size ?? 0;

function fill(batch: object[]): object[] {
  for (let index = 0; index < batch.length; index++) batch[index] = { index, next: null };
  return batch;
}

export const kept = Array.from({ length: 2000 }, () => fill(new Array(1000)));
globalThis.gc?.();
const batch = new Array<object>(1000);
const before = readOldBytes();
for (let round = 0; round < 200; round++) fill(batch);
process.stdout.write(`${readOldBytes() - before}\n`);
