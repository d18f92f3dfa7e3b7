/** The input of topology.ts, with its true counts, and the totals that the topology has written. */
import { appendFileSync, chmodSync, existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { generateSentence } from "../../kit/recorded-word-count/text.ts";

export const statefulTopology = join(import.meta.dirname, "topology.ts");

export class CountedFile {
  readonly #folder: string;
  readonly #input: string;
  readonly #truth = new Map<string, number>();
  #lines = 0;

  /** `input` is the file's local path. `folder` is created to hold the totals. */
  constructor(input: string, folder: string) {
    this.#input = input;
    this.#folder = folder;
    mkdirSync(folder, { recursive: true });
    // The users of the hosts write into this folder.
    chmodSync(folder, 0o777);
  }

  append(lines: number): void {
    const sentences = Array.from({ length: lines }, () => generateSentence(this.#lines++));
    for (const word of sentences.flat()) this.#truth.set(word, (this.#truth.get(word) ?? 0) + 1);
    appendFileSync(this.#input, sentences.map((words) => `${words.join(" ")}\n`).join(""));
  }

  /** Discards the totals, so that the next ones come from a later checkpoint. */
  forgetTotals(): void {
    for (const path of this.#paths) rmSync(path, { force: true });
  }

  /** Returns the numbers of undercounted and overcounted words. */
  compare(): { readonly missing: number; readonly surplus: number } {
    const read = (path: string): [string, number][] => (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : []);
    const totals = new Map(this.#paths.flatMap(read));
    let missing = 0;
    let surplus = 0;
    for (const [word, count] of this.#truth) {
      missing += Math.max(0, count - (totals.get(word) ?? 0));
      surplus += Math.max(0, (totals.get(word) ?? 0) - count);
    }
    return { missing, surplus };
  }

  get #paths(): string[] {
    return [0, 1].map((task) => join(this.#folder, `totals-${task}`));
  }
}
