/** Reads a Trident state from its changelogs, without disturbing the tasks that write them. */

import { isStormLabError } from "../../../src/platform/base/index.ts";
import { MemoryStore, type StateStore } from "../../../src/storm/stateful/index.ts";
import { openPartition } from "../../../src/trident/state/changelog-partitions.ts";

const attemptsMax = 50;

/**
 * Returns the count of each word, including the last batch, from a copy of the changelogs. Throws SL-TRIDENT-PARTITIONS
 * if a task has counted a word that belongs to another task.
 */
export async function readChangelogCounts(database: StateStore, name: string): Promise<Map<string, number>> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await readCopy(database, name);
    } catch (error) {
      // A Redis scan can miss a record that is added concurrently.
      if (!isStormLabError(error, "SL-STATEFUL-CHANGELOG") || attempt === attemptsMax) throw error;
    }
  }
}

async function readCopy(database: StateStore, name: string): Promise<Map<string, number>> {
  const store = new MemoryStore();
  await store.write(await database.scan(`${name}/changelog/`));
  const { table, open } = await openPartition<number>({ store, name, partition: 0, partitions: 1, seed: 1 });
  table.apply(open);
  const counts = new Map<string, number>();
  table.forEach((count, number) => void counts.set(String(table.keys.getKey(number)), count));
  return counts;
}
