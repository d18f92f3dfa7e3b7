/** Takes and restores savepoints of word counts on a running cluster of either engine. Each total must stay exact. */
import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import { join } from "../../src/platform/base/paths.ts";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import type { ClusterHome } from "./cluster-processes.ts";

export const savedCounts = join(repositoryRoot, "test", "kit", "saved-counts", "topology.ts");
export const name = "saved-counts";

/** An input file that grows in rounds. Each round appends every word once, so that all words have the same count. */
export class CountedText {
  readonly path: string;
  /** How many times each word occurs in the file. */
  rounds = 0;
  readonly #lab: ClusterHome;
  readonly #words: number;

  /** `words` is a multiple of 10. */
  constructor(lab: ClusterHome, fileName: string, words: number) {
    this.#lab = lab;
    this.path = lab.directory.join(fileName);
    this.#words = words;
  }

  /** Appends each word once, with the given prefix. */
  async addRound(prefix = "word"): Promise<void> {
    const listWords = (line: number) => Array.from({ length: 10 }, (_, index) => `${prefix}${10 * line + index}`);
    const lines = Array.from({ length: this.#words / 10 }, (_, line) => `${listWords(line).join(" ")}\n`);
    await appendFile(this.path, lines.join(""));
    this.rounds++;
  }

  /** Waits until the topology's count of each word equals its count in the file. Fails if a count is ever higher. */
  async assertCounted(topology = name): Promise<void> {
    const look = async () => {
      const { values } = JSON.parse(await this.#lab.run(["results", topology, "--all", "--output", "json"]));
      const counts = Object.values((values?.counts ?? {}) as Record<string, number>);
      const higher = counts.find((count) => count > this.rounds);
      if (higher !== undefined) return `a word is counted ${higher} times, not ${this.rounds}`;
      return counts.filter((count) => count === this.rounds).length === this.#words ? "exact" : undefined;
    };
    assert.equal(await eventually(look, timeouts.job, `each word to be counted ${this.rounds} times`), "exact");
  }
}

/** Returns the number of keys in the new savepoint. */
export async function save(lab: ClusterHome, file: string, ...options: string[]): Promise<number> {
  const { sections } = JSON.parse(await lab.run(["savepoint", name, "--to", file, "--output", "json", ...options]));
  const states = (sections as { kind: string; entries: number }[]).filter(
    ({ kind }) => kind === "bolt" || kind === "trident",
  );
  return states.reduce((sum, { entries }) => sum + entries, 0);
}

export async function assertNoBlobsLeft(lab: ClusterHome): Promise<void> {
  assert.doesNotMatch(await lab.run(["blobstore", "list"]), /savepoint/);
}
