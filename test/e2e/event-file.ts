/** Writes the input of test/kit/event-time/topology.ts, and compares its rows with the model's. */
import assert from "node:assert/strict";
import { appendFile } from "node:fs/promises";
import { join } from "../../src/platform/base/paths.ts";
import { SeededRandom } from "../../src/runtime/index.ts";
import { type Event, listCompleteRows } from "../kit/event-time/model.ts";
import { formatLate } from "../kit/event-time/queries.ts";
import { latenessMs, queries } from "../kit/event-time/topology.ts";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { fetchCounts, sumCounts } from "./trident-kills.ts";

const topology = join(repositoryRoot, "test", "kit", "event-time", "topology.ts");
const startMs = 1_700_000_000_000;
const stepMs = 10;
const keys = 12;
/** The number of events after which every query has a watermark. */
const firstEvents = 100;

/** An input file in which an event's lateness does not depend on batch boundaries, which are unpredictable. */
export class EventFile {
  readonly #path: string;
  readonly #database: string;
  readonly #random: SeededRandom;
  readonly #inTime: Event[] = [];
  readonly #late: Event[] = [];
  #lines = 0;
  #read = 0;

  constructor(path: string, database: string, seed: number) {
    this.#path = path;
    this.#database = database;
    this.#random = new SeededRandom(seed, "events");
  }

  /** Returns the arguments for `submit`. */
  listArguments(tasks: number): string[] {
    return [topology, this.#path, this.#database, String(tasks)];
  }

  async add(count: number): Promise<void> {
    const random = this.#random;
    const events = Array.from({ length: count }, (): Event => {
      const id = this.#inTime.length + this.#late.length;
      const isLate = this.#read >= firstEvents && random.chance(0.02);
      const time = isLate ? id : startMs + id * stepMs - random.below(latenessMs);
      const event: Event = [`key${random.below(keys)}`, time, random.below(2), random.below(2), id];
      (isLate ? this.#late : this.#inTime).push(event);
      return event;
    });
    await this.#append(events);
  }

  /** Waits until all current lines are in batches that have started committing. */
  async waitUntilRead(): Promise<void> {
    const lines = this.#lines;
    const isRead = async () => sumCounts(await fetchCounts(this.#database, "read")) >= lines || undefined;
    await eventually(isRead, timeouts.largeCluster, `${lines} events to be read`);
    this.#read = lines;
  }

  /** Closes all windows with much later events, checks the rows, and returns a summary of the comparison. */
  async assertRows(): Promise<string> {
    // Send two batches: once the second has been read, the first is committed in every task.
    for (const round of [0, 1]) {
      await this.#append([0, 1, 2, 3].map((at): Event => [`end${round}${at}`, 2 * startMs, at % 2, at >> 1, -1]));
      await this.waitUntilRead();
    }
    const expected = queries.flatMap((query) =>
      [...listCompleteRows(query, this.#inTime, Number.POSITIVE_INFINITY), ...this.#late.map(formatLate)].map(
        (row) => `${query.kind} ${row}`,
      ),
    );
    const found = await fetchCounts(this.#database, "rows");
    const wanted = new Set(expected);
    const wrong = {
      missing: expected.filter((row) => !found.has(row)).slice(0, 5),
      extra: [...found].filter(([row, times]) => times !== 1 || !wanted.has(row)).slice(0, 5),
    };
    assert.deepEqual(wrong, { missing: [], extra: [] });
    assert.ok(this.#late.length > 0);
    return `${expected.length} rows of ${this.#inTime.length + this.#late.length} events are exact; ${this.#late.length} events were late`;
  }

  async #append(events: readonly Event[]): Promise<void> {
    await appendFile(this.#path, events.map((event) => `${JSON.stringify(event)}\n`).join(""));
    this.#lines += events.length;
  }
}
