/** Controls the topology of paced-words.java, and checks its counts. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type BenchCluster, waitForGrowth } from "../cluster/lab.ts";
import { measureCpuSeconds, waitUntil } from "./side.ts";

/** `slow` is ten lines a second. */
type Pace = "idle" | "slow" | "fast";

const startTimeoutMs = 240_000;
const lines = Array.from({ length: 100 }, (_, line) =>
  Array.from({ length: 8 }, (_, word) => `w${(line * 7 + word * word) % 300}`),
);

/** Submits the topology as `words`, from a source that must be compiled. It counts one line, and is then idle. */
export async function submitWords(cluster: BenchCluster, workers: number) {
  const folder = await mkdtemp(join(cluster.folder, "words-"));
  const source = join(await mkdtemp(join(cluster.folder, "source-")), "PacedWords.java");
  await writeFile(source, `${await readFile(join(import.meta.dirname, "paced-words.java"))}// ${folder}\n`);
  await writeFile(join(folder, "lines"), lines.map((words) => words.join(" ")).join("\n"));
  await writeFile(join(folder, "request"), "");
  const read = async (name: string) => {
    await waitForGrowth(join(folder, name), 0, performance.now(), startTimeoutMs);
    return readFile(join(folder, name), "utf8");
  };
  const submitCpuSeconds = await measureCpuSeconds(cluster.home, async () => {
    await cluster.run("submit", source, folder, `${workers}`);
    await read("first");
  });
  let requests = 0;
  const setPace = async (pace: Pace) => {
    await writeFile(join(folder, "request"), `${pace} ${++requests}`);
    const [sent = 0, acked = 0, failed = 0, atMs = 0] = (await read(`spout.${requests}`)).split(" ").map(Number);
    assert.equal(failed, 0, "failed lines");
    return { sent, acked, atMs };
  };
  return {
    submitCpuSeconds,
    setPace,
    /** Runs `measure` while the spout emits at `pace`, and adds the acked lines per second to its result. */
    measureAt: async <Result>(pace: Pace, measure: () => Promise<Result>) => {
      const before = await setPace(pace);
      const result = await measure();
      const after = await setPace(pace);
      return { ...result, linesPerSecond: (1000 * (after.acked - before.acked)) / (after.atMs - before.atMs) };
    },
    /** Stops the spout. Throws unless each word of each line was counted once. */
    checkCounts: async () => {
      await waitUntil("the last ack", () => setPace("idle").then(({ sent, acked }) => sent === acked));
      const { sent } = await setPace("idle");
      const counts = (await read(`count0.${requests}`)) + (await read(`count1.${requests}`));
      assert.deepEqual(counts.match(/.+/g)?.toSorted(), listTrueCounts(sent));
    },
  };
}

function listTrueCounts(sent: number): string[] {
  const counts = new Map<string, number>();
  for (const [index, words] of lines.slice(0, sent).entries())
    for (const word of words) counts.set(word, (counts.get(word) ?? 0) + Math.ceil((sent - index) / lines.length));
  return [...counts].map(([word, count]) => `${word} ${count}`).toSorted();
}
