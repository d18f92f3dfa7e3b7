/** Appends rounds of lines to a sequence's input, and reads what the tasks report. */
import { appendFileSync, readFileSync } from "node:fs";
import { eventually } from "../../kit/index.ts";
import { type Counted, keys } from "../../kit/sequences/oracle.ts";
import type { Report } from "../../kit/sequences/topology.ts";

/** After this many looks, about three seconds, a wait appends another round. Each further one takes twice as many. */
const looksPerRound = 32;

export class Input {
  rounds = 0;
  /** Workers from before this time are being replaced, so their reports prove nothing. */
  replacedMs = 0;
  readonly #folder: string;
  #bytes = 0;

  constructor(folder: string) {
    this.#folder = folder;
    appendFileSync(`${folder}/reports.ndjson`, "");
  }

  appendRound(): void {
    this.rounds++;
    const text = keys.map((key) => `${key} ${this.rounds}\n`).join("");
    appendFileSync(`${this.#folder}/input.txt`, text);
    this.#bytes += text.length;
  }

  /**
   * Appends a round, and returns the state once no line is pending.
   * Trident commits in order, so the last round proves that. A bolt needs the spout's position as well.
   * An ending worker may take the round with it, so further ones follow.
   */
  async readState(needsPosition: boolean, timeoutMs: number): Promise<Counted> {
    this.appendRound();
    let looks = 0;
    const look = () => {
      const { counted, storedBytes } = this.#readReports();
      const hasLast = keys.every((key) => counted[key]?.includes(this.rounds));
      if (hasLast && (!needsPosition || storedBytes === this.#bytes)) return counted;
      if (++looks >= looksPerRound && Number.isInteger(Math.log2(looks))) this.appendRound();
      return undefined;
    };
    return eventually(look, timeoutMs, `round ${this.rounds} to be counted`).catch((error: Error) => {
      throw new Error(`${error.message}: ${JSON.stringify(this.#readReports())}`);
    });
  }

  #readReports(): { counted: Counted; storedBytes: number | undefined } {
    const lines = readFileSync(`${this.#folder}/reports.ndjson`, "utf8").split("\n").slice(0, -1);
    const reports = lines
      .map((line) => JSON.parse(line) as Report)
      .filter(({ loadedMs }) => loadedMs >= this.replacedMs);
    return {
      counted: Object.fromEntries(reports.flatMap(({ rounds = {} }) => Object.entries(rounds))),
      storedBytes: reports.findLast(({ storedBytes }) => storedBytes !== undefined)?.storedBytes,
    };
  }
}
