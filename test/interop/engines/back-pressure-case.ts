/**
 * storm-lab makes Java workers block instead of polling. Checks that this preserves Storm's ordering, back pressure and
 * acks, even after a kill.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { eventually, timeouts } from "../../kit/index.ts";

const source = join(import.meta.dirname, "back-pressure.java");

const name = "back-pressure";
const exactRounds = ["exact", "exact", "exact"];

/** `run` runs a command of storm-lab, and returns its output. */
export async function checkBackPressure(run: (...args: string[]) => Promise<string>): Promise<void> {
  const readLog = () => run("logs", name, "-n", "2000");
  const readRounds = async (): Promise<string[]> => (await readLog()).match(/round \S+ is \w+/g) ?? [];
  // Skip the first rounds if they fail, because Storm drops what a worker sends before it has authenticated.
  const assertExactAfter = async (earlier: readonly string[]) => {
    const readOutcomes = async () => {
      const all = (await readRounds()).filter((round) => !earlier.includes(round)).map((round) => round.split(" ")[3]);
      const counted = all.slice(all.findIndex((outcome) => outcome !== "failed"));
      return counted.length >= exactRounds.length ? counted.slice(0, exactRounds.length) : undefined;
    };
    assert.deepEqual(await eventually(readOutcomes, timeouts.job, "three rounds"), exactRounds);
  };
  const listWorkers = async () => {
    const rows = JSON.parse(await run("ps", "-o", "json")) as Array<{ id: string; topology?: string | null }>;
    const workers = rows.filter(({ topology }) => topology?.startsWith(name));
    return workers.length === 2 ? workers : undefined;
  };
  await run("submit", source);
  const [worker] = await eventually(listWorkers, timeouts.job, "two workers");
  await assertExactAfter([]);
  assert.match(await readLog(), /waits with stormlab\.waits\.BoltWait and .*rewritten-worker/);
  await run("fault", "kill", `${worker?.id}`);
  await assertExactAfter(await readRounds());
  await run("kill", name, "-w", "0");
}
