/**
 * Counts many distinct words into a changelog on a cluster, while workers are killed with kill -9.
 * Then the topology is replaced by one with another number of tasks. STORM_LAB_KEYS sets the number of words.
 */
import assert from "node:assert/strict";
import { rename, writeFile } from "node:fs/promises";
import type { TestContext } from "node:test";
import { join } from "../../src/platform/base/paths.ts";
import { type Database, SeededRandom } from "../../src/runtime/index.ts";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { readChangelogCounts } from "../sim/trident/changelog-reader.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { chooseVictims, killProcesses } from "./process-faults.ts";
import { runtime } from "./zookeeper-process.ts";

const topology = join(repositoryRoot, "test", "kit", "many-keys", "topology.ts");
const keys = Number(process.env.STORM_LAB_KEYS ?? 50_000);
const kills = process.env.STORM_LAB_KEYS === undefined ? 2 : 5;

export const manyKeysTimeoutMs = (kills + 2) * timeouts.cluster + timeouts.job;

/** Runs the test. `getAddress` returns the address of the database for the counts, given the test's folder. */
export async function countManyKeys(context: TestContext, getAddress: (folder: string) => string): Promise<void> {
  const random = new SeededRandom(1);
  await using lab = await createClusterHome();
  const folder = lab.directory.path;
  const address = getAddress(folder);
  const database = await runtime.databases.open(address);
  context.after(() => database.close());
  /** Lets the spout go through all words once more. */
  const allow = async (rounds: number) => {
    await writeFile(join(folder, "next-limit"), String(rounds * keys));
    await rename(join(folder, "next-limit"), join(folder, "limit"));
  };
  await allow(1);
  await lab.up("--zookeeper", "1");
  await lab.run(["submit", topology, folder, address, String(keys), "2"]);
  await waitForCounts(database, 1);
  for (let kill = 1; kill <= kills; kill++) {
    const victims = await chooseVictims(lab, "worker", random);
    const before = await countRecords(database);
    await allow(kill + 1);
    await eventually(
      async () => (await countRecords(database)) > before || undefined,
      timeouts.cluster,
      "the next words",
    );
    assert.equal(killProcesses(victims).length, 1);
    await waitForCounts(database, kill + 1);
  }
  await lab.run(["submit", "--replace", topology, folder, address, String(keys), "3"]);
  await allow(kills + 2);
  await waitForCounts(database, kills + 2);
  assert.deepEqual(await database.get(["counts/changelog/1/partitions", "counts/changelog/2/partitions"]), [
    undefined,
    "3",
  ]);
  context.diagnostic(
    `${keys} words, each counted ${kills + 2} times, through ${kills} kills and a change from 2 to 3 tasks`,
  );
  await lab.run(["down", "--yes"]);
  await lab.assertNoneLeft();
}

/** Returns how many records the first task has written so far. */
async function countRecords(database: Database): Promise<number> {
  const [head = "{}"] = await database.get(["counts/changelog/1/0/head"]);
  return (JSON.parse(head) as { readonly end?: number }).end ?? 0;
}

/** Waits until the counts reach `expected`, and fails if one exceeds it. */
async function waitForCounts(database: Database, expected: number): Promise<void> {
  const look = async () => {
    const counts = await readChangelogCounts(database, "counts");
    let exact = 0;
    for (const [word, count] of counts) {
      if (count > expected) return `${word} is counted ${count} times, not ${expected}`;
      if (count === expected) exact++;
    }
    return exact === keys && counts.size === keys ? "exact" : undefined;
  };
  assert.equal(await eventually(look, timeouts.job, `each of ${keys} words to be counted ${expected} times`), "exact");
}
