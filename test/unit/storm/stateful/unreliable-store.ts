/** A store whose writes fail at random, either before or after they take effect. */

import type { SeededRandom } from "../../../../src/runtime/index.ts";
import { MemoryStore } from "../../../../src/storm/stateful/index.ts";

type Texts = ReadonlyMap<string, string | undefined>;

export class UnreliableStore extends MemoryStore {
  /** The share of writes that fail in each of the two ways. */
  failureRate = 0;
  /** The total characters written, and the maximum read by one call. */
  writtenCharacters = 0;
  readCharactersMax = 0;
  readonly #random: SeededRandom;

  constructor(random: SeededRandom) {
    super();
    this.#random = random;
  }

  get keys(): readonly string[] {
    return [...this.values.keys()];
  }

  get storedCharacters(): number {
    return countCharacters(this.values.values());
  }

  override async get(keys: readonly string[]): Promise<readonly (string | undefined)[]> {
    const texts = await super.get(keys);
    this.readCharactersMax = Math.max(this.readCharactersMax, countCharacters(texts));
    return texts;
  }

  override async write(changes: Texts): Promise<void> {
    if (this.#random.chance(this.failureRate)) throw new Error("not written");
    this.writtenCharacters += countCharacters(changes.values());
    await super.write(changes);
    if (this.#random.chance(this.failureRate)) throw new Error("written, but the response was lost");
  }

  /** Returns a store with the same texts that never fails. */
  async copy(): Promise<MemoryStore> {
    const copy = new MemoryStore();
    await copy.write(this.values);
    return copy;
  }
}

function countCharacters(texts: Iterable<string | undefined>): number {
  return [...texts].reduce((sum: number, text) => sum + (text?.length ?? 0), 0);
}

/** Returns false if the store has made `work` fail. */
export function succeeds(work: Promise<unknown>): Promise<boolean> {
  return work.then(
    () => true,
    (error: Error) => (/not written|response was lost/.test(error.message) ? false : Promise.reject(error)),
  );
}
