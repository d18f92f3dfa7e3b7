/**
 * Kills processes of a cluster with kill -9, one at a time and in pairs, while a tracked word count reads a
 * finite text. In the end every sentence is acked, and every word that was counted too often is explained by a replay.
 */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { createServer } from "node:net";
import type { TestContext } from "node:test";
import { SeededRandom } from "../../src/runtime/index.ts";
import { generateSeeds } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import type { ClusterHome, ListedProcess } from "./cluster-processes.ts";
import { chooseVictims, type Kind, killProcesses, shuffleKinds } from "./process-faults.ts";
import { runtime } from "./zookeeper-process.ts";

export interface Kills {
  /** A running cluster. The test removes it at the end. */
  readonly lab: ClusterHome;
  readonly seconds: number;
  readonly kinds: readonly Kind[];
  /** Submits a program of test/kit/recorded-word-count with these arguments. */
  submit(args: readonly string[]): Promise<unknown>;
  /** Makes further checks after the last ack, while the cluster still runs. */
  inspect?(): Promise<void>;
}

const perSecond = 200;
/** How long the input continues after the last kill. */
const textMarginSeconds = 15;
/** The maximum number of pending tuples in each of the two spout tasks. */
const pendingMax = 200;

async function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}

export async function assertAcksUnderKills(
  context: TestContext,
  { lab, seconds, kinds, submit, inspect }: Kills,
): Promise<void> {
  /** How long all ZooKeeper servers are down. */
  const outageMs = seconds >= 300 ? 20_000 : 4000;
  const [seed = 1] = generateSeeds({ smoke: 1 });
  const random = new SeededRandom(seed);
  const folder = lab.directory.join("records");
  const sentences = (seconds + textMarginSeconds) * perSecond;
  await submit(["--folder", folder, "--sentences", String(sentences), "--rate", String(perSecond)]);
  const acked = new Acked(folder);
  await acked.reach(1, "a first sentence to be acked");
  const ports = (await lab.listProcesses()).flatMap((row) => row.ports);

  const struck = new Map<Kind, number>();
  let slowest = { seconds: 0, what: "" };
  const waiting: Kind[] = [];
  const endMs = runtime.clock.monotonicMs() + seconds * 1000;
  while (runtime.clock.monotonicMs() < endMs) {
    if (waiting.length < 2) waiting.push(...shuffleKinds(random).filter((kind) => kinds.includes(kind)));
    const strike = waiting.splice(0, random.below(3) === 0 ? 2 : 1);
    const rows: ListedProcess[] = [];
    for (const kind of strike) {
      rows.push(...(await chooseVictims(lab, kind, random)));
      struck.set(kind, (struck.get(kind) ?? 0) + 1);
    }
    const what = killProcesses(rows).join(", ");
    const startMs = runtime.clock.monotonicMs();
    await acked.poll();
    // Wait for more acks than there can be pending tuples, because tuples from before the kill may still be acked.
    const target = Math.min(sentences, acked.sentences.size + 2 * pendingMax + 100);
    if (strike.includes("all zookeepers"))
      await new Promise<void>((resolve) => runtime.timers.after(outageMs, resolve));
    await lab.run(["start"]);
    await acked.reach(target, `sentences to be acked again after the end of ${what} (seed ${seed})`);
    const tookSeconds = (runtime.clock.monotonicMs() - startMs) / 1000;
    if (tookSeconds > slowest.seconds) slowest = { seconds: tookSeconds, what };
  }
  await acked.reach(sentences, `all ${sentences} sentences to be acked (seed ${seed})`);
  const account = await readAccount(folder, sentences);
  context.diagnostic(`seed ${seed}, killed: ${kinds.map((kind) => `${kind} ${struck.get(kind) ?? 0}`).join(", ")}`);
  context.diagnostic(
    `${account.sentences} sentences acked, ${account.words} words; ${account.replays} replays, ${account.afterRestart} of them by a ` +
      `spout that had died, counted ${account.surplus} words more; slowest: ${slowest.seconds.toFixed(1)} s after ${slowest.what}`,
  );
  await inspect?.();
  await lab.run(["down", "--yes"]);
  await lab.assertNoneLeft();
  for (const port of ports) assert.ok(await isFree(port), `port ${port} is still taken`);
  assert.equal(existsSync(lab.getFolder()), false);
}
