/**
 * Checks what a state depends on: keys reach their tasks unchanged, sources resume where they left off, and Trident
 * counts exactly once.
 */

import assert from "node:assert/strict";
import { appendFile, mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { flowTexts } from "../../../src/cli/index.ts";
import { chooseFieldsTask } from "../../../src/storm/topology/index.ts";
import { EventFile } from "../../e2e/event-file.ts";
import { eventually, textPattern, timeouts } from "../../kit/index.ts";
import { type Engine, killHard } from "./engine.ts";
import { keys } from "./keys-topology.ts";

const keysTopology = join(import.meta.dirname, "keys-topology.ts");
const tridentTopology = join(import.meta.dirname, "trident-topology.ts");

export async function checkKeysAndOffsets(engine: Engine): Promise<void> {
  const folder = engine.getPath("keys");
  await mkdir(folder);
  await appendFile(join(folder, "lines.txt"), "first\n");
  const output = await engine.run(["submit", "--fresh", keysTopology, folder]);
  if (engine.isApacheStorm) assert.match(output, textPattern(flowTexts.tuplesFlow, { name: "keys" }));
  const acked = await waitForLines(join(folder, "acked.txt"), keys.length);
  assert.deepEqual(acked.toSorted(), [...keys.keys()].map(String).sort(), "one ack for a tuple that two bolts get");
  const expected = keys.map((key, index) => `${index} ${chooseFieldsTask([key], [0], 3)} true`);
  assert.deepEqual(new Set(await waitForLines(join(folder, "by-key.txt"), keys.length)), new Set(expected));
  await waitForCount(folder, 1);
  // Checkpoints continue while the spouts are inactive. Workers see the deactivation within a few checkpoints.
  await engine.run(["deactivate", "keys"]);
  const checkpoints = join(folder, "count.txt");
  await waitForLines(checkpoints, (await waitForLines(checkpoints, 1)).length + 6);
  await engine.killTopologies("keys");
  // This submit must resume from the state and the offset that the --fresh submit stored.
  await appendFile(join(folder, "lines.txt"), "second\n");
  await engine.run(["submit", "--no-wait", keysTopology, folder]);
  assert.deepEqual(await waitForLines(join(folder, "read.txt"), 2), ["first", "second"]);
  await waitForCount(folder, 2);
  await engine.killTopologies("keys");
}

export async function checkFailedStart(engine: Engine): Promise<void> {
  const folder = engine.getPath("broken");
  await mkdir(folder);
  const output = await engine.run(["submit", "--fresh", "-c", "topology.workers=1", keysTopology, folder, "broken"], {
    exitCode: 11,
  });
  assert.match(output, /SL-TOPOLOGY-START[^\n]*\Wread\W.*broken on purpose/s);
  await engine.killTopologies("keys");
}

export async function checkTrident(engine: Engine): Promise<void> {
  const folder = engine.getPath("trident");
  await mkdir(folder);
  const addLines = () => appendFile(join(folder, "words.txt"), "a b größe a c\n".repeat(1000));
  await addLines();
  await engine.run(["submit", "--no-wait", tridentTopology, folder]);
  assert.deepEqual(await waitForCounts(engine, 1), [2000, 2000, 5000, 2000]);
  await addLines();
  killHard((await engine.listWorkerPids())[0]);
  await addLines();
  // The in-memory state may have been lost with the worker.
  assert.deepEqual((await waitForCounts(engine, 3)).slice(0, 3), [6000, 6000, 15_000]);
  await engine.killTopologies("trident");
}

export async function checkEventTime(engine: Engine): Promise<void> {
  const folder = engine.getPath("event-time");
  await mkdir(folder);
  const events = new EventFile(join(folder, "events.txt"), `sqlite:${folder}/events.db`, 1);
  await events.add(500);
  await engine.run(["submit", "--no-wait", ...events.listArguments(2)]);
  await events.waitUntilRead();
  await events.add(500);
  killHard((await engine.listWorkerPids())[0]);
  await events.add(500);
  await events.assertRows();
  await engine.killTopologies("event-time");
}

/** Waits until the counts of "a" and of all words cover `rounds` rounds. Calls fail while a worker is down. */
function waitForCounts({ lab }: Engine, rounds: number): Promise<readonly number[]> {
  const call = async () => {
    await using child = lab.start(["drpc", "call", "counts", "a", "--timeout", "10"]);
    await child.exit(timeouts.largeCluster);
    const [counts = []] = JSON.parse(child.stdout || "[]") as number[][];
    const [rows = 0, log = 0, windowed = 0, memory = 0] = counts;
    const isAll = Math.min(rows, log) >= 2000 * rounds && windowed >= 5000 * rounds && (rounds > 1 || memory > 0);
    return isAll ? counts : undefined;
  };
  return eventually(call, timeouts.largeCluster, `the counts of ${rounds} rounds`);
}

/** Waits for three checkpoints with this count. Then the lines are acked, and the spout has saved its offset. */
async function waitForCount(folder: string, count: number): Promise<void> {
  const read = async () => {
    const counts = (await waitForLines(join(folder, "count.txt"), 1)).map(Number).filter((each) => each >= count);
    return counts.length >= 3 ? counts : undefined;
  };
  assert.deepEqual(new Set(await eventually(read, timeouts.largeCluster, `a count of ${count}`)), new Set([count]));
}

function waitForLines(path: string, count: number): Promise<string[]> {
  const read = async () => {
    const lines = (await readFile(path, "utf8").catch(() => "")).split("\n").slice(0, -1);
    return lines.length >= count ? lines : undefined;
  };
  return eventually(read, timeouts.largeCluster, `${count} lines in ${path}`);
}
