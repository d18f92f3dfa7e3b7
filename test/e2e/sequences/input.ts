/** Appends rounds of lines to a sequence's input, and reads what the tasks report. */
import { appendFileSync, readFileSync } from "node:fs";
import { eventually } from "../../kit/index.ts";
import type { Model } from "../../kit/sequences/model.ts";
import { type Counted, keys } from "../../kit/sequences/oracle.ts";
import type { Report } from "../../kit/sequences/topology.ts";
import { getGroupId, type SequenceSite, type SequenceTopic } from "./site.ts";

/** The number of polls (about three seconds) before another round is appended. It doubles each time. */
const looksPerRound = 32;

export class Input {
  rounds = 0;
  /** Reports from workers that started before this time are ignored, because those workers are being replaced. */
  replacedMs = 0;
  readonly #folder: string;
  readonly #topic: SequenceTopic | undefined;
  #bytes = 0;

  constructor({ folder, topic }: SequenceSite) {
    this.#topic = topic;
    this.#folder = folder;
    appendFileSync(`${folder}/reports.ndjson`, "");
  }

  async appendRound(): Promise<void> {
    this.rounds++;
    const lines = keys.map((key) => `${key} ${this.rounds}`);
    if (this.#topic !== undefined) return this.#topic.send(lines);
    const text = `${lines.join("\n")}\n`;
    appendFileSync(`${this.#folder}/input.txt`, text);
    this.#bytes += text.length;
  }

  /**
   * Appends a round of lines, and returns the state once no line is pending. For Trident, which commits in order, it is
   * enough that the last round is counted. For a bolt, the spout's stored position must also have reached the end. More
   * rounds are appended while waiting, because an exiting worker may lose one.
   */
  async readState(model: Model, timeoutMs: number): Promise<Counted> {
    await this.appendRound();
    const needsPosition = model.program.kind === "bolt";
    let looks = 0;
    const look = async () => {
      // Read the reports after the offsets, so that they include everything that was committed.
      const isCommitted = needsPosition && (await this.#topic?.isCommitted(getGroupId(this.#topic, model)));
      const { counted, storedBytes } = this.#readReports();
      const hasLast = keys.every((key) => counted[key]?.includes(this.rounds));
      if (hasLast && (!needsPosition || isCommitted || storedBytes === this.#bytes)) return counted;
      if (++looks >= looksPerRound && Number.isInteger(Math.log2(looks))) await this.appendRound();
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
