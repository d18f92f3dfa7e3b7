/**
 * Runs a tracked word count through kill -9 and a rebalance, and kills it with a wait time.
 * All sentences must be acked, and all words counted.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { runtime } from "../../e2e/zookeeper-process.ts";
import { eventually, repositoryRoot, timeouts } from "../../kit/index.ts";
import { readAccount } from "../../kit/recorded-word-count/account.ts";
import { Acked } from "../../kit/recorded-word-count/acked.ts";
import { type Engine, killHard } from "./engine.ts";

const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const name = "recorded-word-count";
const perSecond = 100;
/** This is more than the number of tuples that can be pending when a process dies. */
const afterwards = 300;
const waitSecs = 10;

export async function checkSurvivesKills(engine: Engine): Promise<void> {
  const folder = engine.getPath("records");
  const text = ["--folder", folder, "--sentences", "1000000", "--rate", `${perSecond}`];
  await engine.run(["submit", "--no-wait", "-c", "topology.workers=2", topology, ...text]);
  const acked = new Acked(folder);
  const waitForProgress = (what: string) =>
    acked.poll().then(() => acked.reach(acked.sentences.size + afterwards, what));
  await acked.reach(1, "a first sentence to be acked");
  killHard((await engine.listWorkerPids())[0]);
  await waitForProgress("sentences to be acked after a worker's end");
  killHard(await eventually(() => findSpoutPid(folder), timeouts.largeCluster, "a process with the first spout"));
  await waitForProgress("sentences to be acked after the end of the process with the spout");
}

export async function isRebalanced(engine: Engine): Promise<void> {
  const acked = new Acked(engine.getPath("records"));
  await engine.run(["rebalance", name, "-w", "1", "-n", "1", "-e", "split=1", "-e", "count=1"]);
  const isPlaced = async () => {
    const [row] = await engine.list();
    return (row?.status === "ACTIVE" && row.workers === 1) || undefined;
  };
  await eventually(isPlaced, timeouts.largeCluster, "one worker instead of two");
  await using monitor = engine.lab.start(["monitor", name, "-m", "split", "-i", "1"]);
  await monitor.waitForLine(new RegExp(`^${name}\tsplit\t1\t`), timeouts.largeCluster);
  await acked.poll();
  await acked.reach(acked.sentences.size + afterwards, "sentences to be acked after the rebalance");
}

export async function checkEndsAfterWait(engine: Engine): Promise<void> {
  const startMs = runtime.clock.monotonicMs();
  await engine.run(["kill", name, "-w", `${waitSecs}`]);
  assert.deepEqual(
    (await engine.list()).map(({ status }) => status),
    ["KILLED"],
  );
  // On Apache Storm, also wait until the topology is unlisted: it briefly has no worker while one is replaced.
  const isGone = async () => !engine.isApacheStorm || (await engine.list()).length === 0;
  const haveEnded = async () => ((await engine.listWorkerPids()).length === 0 && (await isGone())) || undefined;
  await eventually(haveEnded, timeouts.largeCluster, "its workers' end");
  assert.ok(runtime.clock.monotonicMs() - startMs >= waitSecs * 1000, "its workers ended too early");
  const account = await readAccount(engine.getPath("records"));
  assert.ok(account.sentences > 3 * afterwards);
}

/**
 * Returns the id of the process that runs the first spout's task: its worker, or a process of its own, or undefined if
 * none runs it now.
 */
function findSpoutPid(folder: string): number | undefined {
  const lives = readFileSync(join(folder, "emits-0"), "utf8").match(/^open \d+ \d+$/gm) ?? [];
  const pid = Number(lives.at(-1)?.split(" ")[2]);
  return pid > 1 && runtime.processes.isAlive(pid) ? pid : undefined;
}
