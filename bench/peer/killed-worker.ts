/** Kills a worker of a word count that runs at full speed, and checks every count afterwards. */
import { setTimeout as sleep } from "node:timers/promises";
import { must } from "../../src/platform/base/index.ts";
import { wordsPerSentence } from "../word-count/sentences.ts";
import { listWorkers, waitUntil } from "./compared-cluster.ts";
import { checkCounts } from "./count-check.ts";
import { type Arena, createOptions, measureFirstTuple, type Topology } from "./measure.ts";
import type { TopologyOptions } from "./options.ts";
import { readMeters } from "./readings.ts";
import type { Measurement } from "./report.ts";
import { signalProcesses } from "./worker-processes.ts";

/** Enough words for the states to contain all of a million keys before the kill. */
const wordsBeforeKill = 2_000_000;
const wordsAfterKill = 1_000_000;

/**
 * Measures the time from the kill until the new worker counts words, with the cluster's default timeouts. Throws if a
 * count is wrong.
 */
export async function measureKilledWorker(arena: Arena, topology: Topology): Promise<Measurement> {
  const options = await createOptions(arena, topology);
  const owner = `${options.name} on ${arena.column}`;
  const side = await arena.createCluster();
  const waitForWords = (words: number) =>
    waitUntil(`${words} words of ${owner}`, async () => (await countWords(options)) >= words);
  await side.start();
  await side.submit(options);
  await measureFirstTuple(options, 0);
  await Promise.all([sleep(arena.warmUpMs), waitForWords(wordsBeforeKill)]);
  const worker = (await listWorkers(side, options.name)).find(({ role }) => role === "worker");
  const killMs = Date.now();
  signalProcesses([must(worker, `${owner} has no worker`)], "SIGKILL");
  const seconds = await measureFirstTuple(options, killMs);
  await waitForWords((await countWords(options)) + wordsAfterKill);
  await checkCounts(options, owner);
  await side.stop();
  return { figures: { "recovery, s": seconds }, processes: [] };
}

/** Returns the words processed so far. With acking, they are derived from the spout's count of sentences. */
async function countWords({ folder, acked }: TopologyOptions): Promise<number> {
  const meters = await readMeters(folder, acked ? "spout" : "sink");
  return [...meters.values()].reduce((sum, { count }) => sum + count, 0) * (acked ? wordsPerSentence : 1);
}
