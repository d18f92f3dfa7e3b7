/**
 * Appends to an input file while each kind of cluster process is killed. In the end, each word's count must match the
 * file.
 */
import assert from "node:assert/strict";
import { appendFile, mkdir } from "node:fs/promises";
import type { TestContext } from "node:test";
import { join } from "../../src/platform/base/paths.ts";
import { type Random, SeededRandom } from "../../src/runtime/index.ts";
import { eventually, generateSeeds, repositoryRoot, timeouts } from "../kit/index.ts";
import { readChangelogCounts } from "../sim/trident/changelog-reader.ts";
import { type ClusterHome, createClusterHome, type ListedProcess } from "./cluster-processes.ts";
import { chooseVictims, type Kind, killProcesses, kinds, shuffleKinds } from "./process-faults.ts";
import { runtime } from "./zookeeper-process.ts";

export interface KillsOptions {
  readonly seconds: number;
  /** Returns the address of the database for the counts, given the test's folder. */
  readonly database: (folder: string) => string;
  /** Kills the database too, and starts it again. It is omitted if the database is a file. */
  readonly killDatabase?: () => Promise<void>;
}

const topology = join(repositoryRoot, "test", "kit", "trident-word-count", "topology.ts");
const files = ["replayed", "other"] as const;
/** The states of the topology. The last one is a changelog. */
const states = [...files, "logged"] as const;
const words = ["storm", "nimbus", "bolt", "spout", "zookeeper", "tuple", "stream", "worker", "topology", "acker"];
const writeMs = 50;
const linesAtOnce = 20;
/** The time to wait for a duplicate count to appear. */
const settleMs = 5000;

/** Two growing input files, which get the same lines. */
class GrowingText {
  readonly counts = new Map<string, number>();
  #folder: string;
  #random: Random;
  #isOver = false;
  #written: Promise<void>;

  constructor(folder: string, random: Random) {
    this.#folder = folder;
    this.#random = random;
    this.#written = this.#write();
  }

  get total(): number {
    return sumCounts(this.counts);
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#written;
  }

  async #write(): Promise<void> {
    while (!this.#isOver) {
      const pickWord = () => words[this.#random.below(words.length)] as string;
      const lines = Array.from({ length: linesAtOnce }, () => [pickWord(), pickWord(), pickWord()]);
      const text = lines.map((line) => `${line.join(" ")}\n`).join("");
      for (const file of files) await appendFile(join(this.#folder, `${file}.txt`), text);
      for (const word of lines.flat()) this.counts.set(word, (this.counts.get(word) ?? 0) + 1);
      await new Promise<void>((resolve) => runtime.timers.after(writeMs, resolve));
    }
  }
}

export async function countUnderKills(context: TestContext, options: KillsOptions): Promise<void> {
  const [seed = 1] = generateSeeds({ smoke: 1 });
  const random = new SeededRandom(seed);
  await using lab = await createClusterHome();
  const folder = lab.directory.join("text");
  await mkdir(folder);
  const address = options.database(folder);
  await lab.up();
  const text = new GrowingText(folder, random);
  await lab.run(["submit", topology, folder, address]);
  const reach = (total: number, what: string) =>
    eventually(
      async () => (await fetchLowestCount(address)) >= total || undefined,
      timeouts.cluster,
      `${what} (seed ${seed})`,
    );
  await reach(1, "first words to be counted");
  const struck: string[] = [];
  const endMs = runtime.clock.monotonicMs() + options.seconds * 1000;
  const waiting: (Kind | "database")[] = [];
  while (runtime.clock.monotonicMs() < endMs) {
    if (waiting.length === 0)
      waiting.push(...shuffleKinds(random), ...(options.killDatabase === undefined ? [] : ["database" as const]));
    const kind = waiting.shift() as Kind | "database";
    const what = await injectFault(lab, kind, random, options);
    struck.push(kind);
    const there = text.total;
    await lab.run(["start"]);
    await reach(there, `the words that were there at the end of ${what} to be counted`);
  }
  await text.end();
  await reach(text.total, "all words to be counted");
  await new Promise<void>((resolve) => runtime.timers.after(settleMs, resolve));
  for (const state of states)
    assert.deepEqual(sortCounts(await fetchCounts(address, state)), sortCounts(text.counts), `${state}, seed ${seed}`);
  const times = [...kinds, "database"].map((kind) => `${kind} ${struck.filter((each) => each === kind).length}`);
  context.diagnostic(
    `seed ${seed}: ${text.total} words counted once in each of three states; killed: ${times.join(", ")}`,
  );
  await lab.run(["down", "--yes"]);
  await lab.assertNoneLeft();
}

async function injectFault(
  lab: ClusterHome,
  kind: Kind | "database",
  random: Random,
  { killDatabase }: KillsOptions,
): Promise<string> {
  if (kind === "database") {
    await killDatabase?.();
    return "the database";
  }
  const rows: ListedProcess[] = await chooseVictims(lab, kind, random);
  return killProcesses(rows).join(", ");
}

/** Returns the lowest count of the states. */
async function fetchLowestCount(address: string): Promise<number> {
  const counts = await Promise.all(states.map((state) => fetchCounts(address, state)));
  return Math.min(...counts.map(sumCounts));
}

export async function fetchCounts(address: string, state: string): Promise<Map<string, number>> {
  const database = await runtime.databases.open(address);
  try {
    if (state === "logged") return await readChangelogCounts(database, state);
    const prefix = `${state}:`;
    const found = [...(await database.scan(prefix))];
    return new Map(found.map(([key, text]) => [String(JSON.parse(key.slice(prefix.length))), Number(text)]));
  } finally {
    await database.close();
  }
}

export function sumCounts(counts: ReadonlyMap<string, number>): number {
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

function sortCounts(counts: ReadonlyMap<string, number>): [string, number][] {
  return [...counts].sort(([a], [b]) => (a < b ? -1 : 1));
}
