/**
 * Checks that windows and states survive kill -9. The state must count each acked sentence at least once, and no more
 * often than it was emitted.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "../../src/platform/base/paths.ts";
import { type Engine, killHard } from "../interop/engines/engine.ts";
import { eventually, repositoryRoot, timeouts } from "../kit/index.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { runtime } from "./zookeeper-process.ts";

const topology = join(repositoryRoot, "test", "kit", "kept-sentences", "topology.ts");
const name = "kept-sentences";
const sentences = 3000;
const perSecond = 150;

export async function assertKeepsState(engine: Engine): Promise<void> {
  const folder = engine.getPath("states");
  const text = ["--folder", folder, "--sentences", `${sentences}`, "--rate", `${perSecond}`];
  await engine.run(["submit", "--no-wait", topology, ...text]);
  const acked = new Acked(folder);
  await acked.reach(1, "a first sentence to be acked");
  for (const worker of [0, 1]) {
    // The previous worker may still be restarting.
    killHard(
      await eventually(async () => (await engine.listWorkerPids())[worker], timeouts.largeCluster, `worker ${worker}`),
    );
    await acked.poll();
    await acked.reach(
      Math.min(sentences, acked.sentences.size + 500),
      `sentences to be acked after the end of worker ${worker}`,
    );
  }
  await acked.reach(sentences, "all sentences to be acked");
  await engine.killTopologies(name);
  const times = await readCountedTimes(folder);
  const emits = readEmitCounts(folder);
  for (let index = 0; index < sentences; index++) {
    const kept = times.get(index) ?? 0;
    const emitted = emits.get(index) ?? 0;
    assert.ok(
      kept >= 1 && kept <= emitted,
      `sentence ${index} is there ${kept} times, it was emitted ${emitted} times`,
    );
  }
}

/** Returns how often each sentence was counted, summed over both tasks. */
async function readCountedTimes(folder: string): Promise<Map<number, number>> {
  const database = await runtime.databases.open(`sqlite:${join(folder, "state.db")}`);
  const times = new Map<number, number>();
  for (const [key, text] of await database.scan(`${name}/keep#`)) {
    const [, index] = /\/value\/(\d+)$/.exec(key) ?? [];
    if (index !== undefined) times.set(Number(index), (times.get(Number(index)) ?? 0) + Number(text));
  }
  await database.close();
  return times;
}

function readEmitCounts(folder: string): Map<number, number> {
  const emits = new Map<number, number>();
  for (const task of [0, 1]) {
    for (const [, index] of readFileSync(join(folder, `emits-${task}`), "utf8").matchAll(/^emit (\d+) /gm))
      emits.set(Number(index), (emits.get(Number(index)) ?? 0) + 1);
  }
  return emits;
}
