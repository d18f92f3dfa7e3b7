/**
 * Checks the record files that topology.ts writes. No word may be missing, and every word that was counted too often
 * must be explained by a replay.
 */
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { generateSentence } from "./text.ts";

export interface Account {
  readonly sentences: number;
  readonly words: number;
  /** How often a sentence was emitted again. */
  readonly replays: number;
  /** The number of replays by a restarted spout, which did not know what had become of the earlier tuples. */
  readonly afterRestart: number;
  /** How many more words were counted than the text contains. */
  readonly surplus: number;
}

interface Records {
  /** The emit attempts of each sentence, in order. */
  readonly emits: ReadonlyMap<number, readonly string[]>;
  /** The failed attempts, each as the string `SENTENCE_INDEX ATTEMPT`. */
  readonly fails: ReadonlySet<string>;
  /** The first acked attempt of each sentence. */
  readonly acks: ReadonlyMap<number, string>;
  /** The counted words of each attempt (keyed as in `fails`), by their position in the sentence. */
  readonly counts: ReadonlyMap<string, ReadonlyMap<number, string>>;
}

/** Reads and checks the records. `sentences` is the expected number of sentences. Default: all that were emitted. */
export async function readAccount(folder: string, sentences?: number): Promise<Account> {
  const records = await readRecords(folder);
  const indexes =
    sentences === undefined ? [...records.emits.keys()] : Array.from({ length: sentences }, (_, at) => at);
  const unacked = indexes.filter((index) => !records.acks.has(index));
  assert.deepEqual(unacked, [], "sentences that were never acked");
  let words = 0;
  let surplus = 0;
  let replays = 0;
  let afterRestart = 0;
  for (const index of indexes) {
    const sentence = generateSentence(index);
    const attempts = records.emits.get(index) ?? [];
    const acked = records.acks.get(index) ?? "";
    words += sentence.length;
    for (const attempt of attempts) {
      const counted = records.counts.get(`${index} ${attempt}`) ?? new Map<number, string>();
      for (const [position, word] of counted) assert.equal(word, sentence[position], `sentence ${index}`);
      if (attempt === acked)
        assert.equal(counted.size, sentence.length, `sentence ${index} was acked before it was counted`);
      else surplus += counted.size;
    }
    assert.ok(attempts.includes(acked), `sentence ${index} was acked and not emitted`);
    // A disconnected spout may keep running alongside its replacement, so check each spout instance separately.
    for (const [at, attempt] of attempts.slice(0, -1).entries()) {
      const failed = records.fails.has(`${index} ${attempt}`);
      const again = attempts.slice(at + 1).some((later) => parseIncarnation(later) === parseIncarnation(attempt));
      assert.ok(failed || !again, `sentence ${index} was emitted again without having failed`);
      if (!failed) afterRestart++;
    }
    replays += attempts.length - 1;
  }
  const all = [...records.counts.values()].reduce((sum, counted) => sum + counted.size, 0);
  assert.equal(all, words + surplus, "words counted beyond the text and its replays");
  return { sentences: indexes.length, words, replays, afterRestart, surplus };
}

async function readRecords(folder: string): Promise<Records> {
  const emits = new Map<number, string[]>();
  const fails = new Set<string>();
  const acks = new Map<number, string>();
  const counts = new Map<string, Map<number, string>>();
  for (const name of await readdir(folder)) {
    if (name === "start") continue;
    const text = await readFile(join(folder, name), "utf8");
    assert.ok(text.endsWith("\n"), `${name} ends within a line`);
    for (const line of text.split("\n").slice(0, -1)) {
      const [first = "", second = "", third = "", word = ""] = line.split(" ");
      if (name.startsWith("acks-")) acks.set(Number(first), acks.get(Number(first)) ?? second);
      else if (name.startsWith("counts-")) count(counts, `${first} ${second}`, Number(third), word);
      else if (first === "fail") fails.add(`${second} ${third}`);
      else if (first === "emit") emits.set(Number(second), [...(emits.get(Number(second)) ?? []), third]);
    }
  }
  return { emits, fails, acks, counts };
}

function count(counts: Map<string, Map<number, string>>, attempt: string, position: number, word: string): void {
  const counted = counts.get(attempt) ?? new Map<number, string>();
  assert.equal(counted.has(position), false, `word ${position} of ${attempt} was counted twice in one attempt`);
  counted.set(position, word);
  counts.set(attempt, counted);
}

function parseIncarnation(attempt: string): number {
  return Number(attempt.split(".")[0]);
}
