/** Stops the sources of a word count, and compares the count of each word with what they have emitted. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { waitUntil } from "./compared-cluster.ts";
import type { CheckRequest, RowRange } from "./count-files.ts";
import type { TopologyOptions } from "./options.ts";
import { readMeters, readTaskFiles } from "./readings.ts";
import { createSentences } from "./rows.ts";

/** Each word count has this many counting tasks, on every side. */
const countingTasks = 2;

/**
 * Throws if a word was lost or counted twice. `owner` is the topology and its side.
 * The topology emits nothing afterwards.
 */
export async function checkCounts({ folder, shape, acked }: TopologyOptions, owner: string): Promise<void> {
  const sentences = createSentences(shape).map((text) => text.split(" "));
  const ask = (request: CheckRequest) => writeFile(join(folder, request), "");
  const readRanges = async () =>
    [...(await readTaskFiles(folder, "emitted")).values()].flatMap((text) => JSON.parse(text) as RowRange[]);
  await ask("stop");
  await waitUntil(`all that ${owner} has emitted to be counted`, async () => {
    const ranges = await readRanges();
    // With acking, progress is measured in sentences at the spout. Otherwise it is measured in words at the sink.
    const due = sum(
      sentences.map((words, row) => countEmits(ranges, row, sentences.length) * (acked ? 1 : words.length)),
    );
    const meters = await readMeters(folder, acked ? "spout" : "sink");
    return ranges.length > 0 && sum([...meters.values()].map(({ count }) => count)) >= due;
  });
  await ask("report");
  let reports: string[] = [];
  await waitUntil(`the counts of ${owner}`, async () => {
    reports = [...(await readTaskFiles(folder, "counts")).values()];
    return reports.length === countingTasks;
  });
  const wrong = findWrongCount(sentences, await readRanges(), reports);
  if (wrong !== undefined) throw new Error(`${owner} has a wrong count: ${wrong}`);
}

/** Describes the first word whose count is wrong. `reports`: each task's lines of a word and its count. */
export function findWrongCount(
  sentences: readonly (readonly string[])[],
  ranges: readonly RowRange[],
  reports: readonly string[],
): string | undefined {
  const expected = new Map<string, number>();
  for (const [row, words] of sentences.entries()) {
    const emits = countEmits(ranges, row, sentences.length);
    if (emits > 0) for (const word of words) expected.set(word, (expected.get(word) ?? 0) + emits);
  }
  for (const line of reports.flatMap((text) => text.split("\n").filter(Boolean))) {
    const [word = "", count] = line.split(" ");
    if (Number(count) !== expected.get(word)) return `"${word}" ${count} times instead of ${expected.get(word) ?? 0}`;
    // Deleting the entry also detects a word that two tasks have counted.
    expected.delete(word);
  }
  const [missing] = expected;
  return missing && `"${missing[0]}" 0 times instead of ${missing[1]}`;
}

/** Returns how often the sentence `row` was emitted. The sources begin again after `rows` sentences. */
function countEmits(ranges: readonly RowRange[], row: number, rows: number): number {
  const countBelow = (end: number) => Math.floor(end / rows) + (end % rows > row ? 1 : 0);
  return sum(ranges.map(({ first, count }) => countBelow(first + count) - countBelow(first)));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
