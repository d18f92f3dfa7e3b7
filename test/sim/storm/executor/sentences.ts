/**
 * The spouts' input, and a record of the bolts' work. Both live outside the simulated processes, like a message broker
 * and a database, so they survive kills. A dead process cannot write to them.
 */
import type { Random } from "../../../../src/runtime/index.ts";

/** One emit of a sentence. It is also the message id. */
export interface Emission {
  readonly number: number;
  readonly sentence: number;
  readonly words: readonly string[];
  /** The positions of the words that the counter has executed. `joined` has those that have passed the join. */
  readonly counted: Set<number>;
  readonly joined: Set<number>;
  /** Identifies the emitting spout task and its incarnation. */
  readonly life: string;
  /** The virtual time at which a bolt first failed one of the sentence's words. */
  failedMs: number | null;
  end: "ack" | "fail" | null;
}

/** The time within which a bolt's fail must reach the spout, unless a worker or a connection fails. */
const failMsMax = 1000;

const vocabulary = [
  "the",
  "cow",
  "jumped",
  "over",
  "moon",
  "constructor",
  "__proto__",
  "牛",
  "an",
  "apple",
  "a",
  "day",
];

export class Sentences {
  readonly texts: readonly (readonly string[])[];
  readonly emissions: Emission[] = [];
  readonly violations: string[] = [];
  readonly acked = new Set<number>();
  /** The number of words that were executed twice in the same emission. */
  duplicates = 0;
  /** The number of fails that reached the spout only by a message timeout. */
  slowFails = 0;

  constructor(count: number, random: Random) {
    this.texts = Array.from({ length: count }, () =>
      Array.from({ length: random.below(9) }, () => vocabulary[random.below(vocabulary.length)] as string),
    );
  }

  get allAcked(): boolean {
    return this.acked.size === this.texts.length;
  }

  /** Returns the part of a task's share that was not acked before a restart. */
  listUnacked(taskIndex: number, taskCount: number): number[] {
    return [...this.texts.keys()].filter((index) => index % taskCount === taskIndex && !this.acked.has(index));
  }

  emit(sentence: number, life: string): Emission {
    const words = this.texts[sentence] as readonly string[];
    const emission: Emission = {
      number: this.emissions.length,
      sentence,
      words,
      counted: new Set(),
      joined: new Set(),
      life,
      failedMs: null,
      end: null,
    };
    this.emissions.push(emission);
    return emission;
  }

  recordCount(number: number, position: number): void {
    const { counted } = this.emissions[number] as Emission;
    if (counted.has(position)) this.duplicates++;
    counted.add(position);
  }

  recordJoin(number: number, position: number): void {
    this.emissions[number]?.joined.add(position);
  }

  /** Called when a bolt fails a word. */
  recordFail(number: number, nowMs: number): void {
    const emission = this.emissions[number] as Emission;
    emission.failedMs ??= nowMs;
  }

  /** Checks at the moment of an ack that the tuple was fully processed. */
  recordEnd(number: number, end: "ack" | "fail", life: string, nowMs: number): void {
    const emission = this.emissions[number] as Emission;
    const name = `emission ${number} (sentence ${emission.sentence})`;
    if (emission.life !== life)
      this.violations.push(`${name}: ${end} came to ${life}, it was emitted by ${emission.life}`);
    if (emission.end !== null) this.violations.push(`${name}: ${end} after ${emission.end}`);
    emission.end = end;
    if (end === "fail") {
      const { failedMs } = emission;
      if (failedMs !== null && nowMs - failedMs > failMsMax) this.slowFails++;
      return;
    }
    if (emission.failedMs !== null) this.violations.push(`${name}: acked although a bolt had failed a word`);
    this.acked.add(emission.sentence);
    const { words, counted, joined } = emission;
    if (counted.size < words.length)
      this.violations.push(`${name}: acked with ${counted.size} of ${words.length} words counted`);
    if (joined.size < words.length)
      this.violations.push(`${name}: acked with ${joined.size} of ${words.length} words joined`);
  }

  /**
   * The final check: each emit of a live spout was acked or failed, and every excess count is explained by a replay.
   */
  close(livingLives: ReadonlySet<string>): void {
    for (const { number, life, end } of this.emissions) {
      if (end === null && livingLives.has(life)) this.violations.push(`emission ${number} of ${life} was forgotten`);
    }
    if (this.duplicates > 0) this.violations.push(`${this.duplicates} words were executed twice in one emission`);
    const truth = new Map<string, number>();
    const counted = new Map<string, number>();
    const emits = new Map<number, number>();
    for (const { sentence, words, counted: positions } of this.emissions) {
      emits.set(sentence, (emits.get(sentence) ?? 0) + 1);
      for (const position of positions) add(counted, words[position] as string, 1);
    }
    const most = new Map<string, number>();
    for (const [sentence, words] of this.texts.entries()) {
      for (const word of words) {
        add(truth, word, 1);
        add(most, word, emits.get(sentence) ?? 0);
      }
    }
    for (const [word, count] of truth) {
      const got = counted.get(word) ?? 0;
      if (got < count) this.violations.push(`"${word}" was counted ${got} times of ${count}`);
      if (got > (most.get(word) ?? 0)) this.violations.push(`"${word}" was counted ${got} times, more than its emits`);
    }
  }
}

function add(map: Map<string, number>, key: string, by: number): void {
  map.set(key, (map.get(key) ?? 0) + by);
}
