/**
 * Attacks every port of a running cluster, while a tracked word count and function calls are running. Nothing may be
 * lost, no process may end, memory may not grow, and other clients are served as before. STORM_LAB_HOSTILE_SECONDS sets
 * the length, and `npm run soak -- hostile` takes ten minutes.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pause, SeededRandom } from "../../src/runtime/index.ts";
import { DRPCClient } from "../../src/storm/client/index.ts";
import { generateSeeds, repositoryRoot, timeouts } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { createClusterHome, type ListedProcess } from "./cluster-processes.ts";
import { attacks, visit } from "./port-attacks.ts";
import { runtime } from "./zookeeper-process.ts";

const seconds = Number(process.env.STORM_LAB_HOSTILE_SECONDS ?? 8);
const isLong = seconds >= 60;
const quietSeconds = Math.min(30, seconds * 0.4);
/** How long the input continues after the attacks. */
const textMarginSeconds = 5;
const perSecond = 100;
const strangers = 12;
const visitEveryMs = 60;
const callEveryMs = 20;
/** The maximum growth of a process's memory during all attacks. */
const grownMiBMax = 60;
/**
 * The slowest calls may take three times as long as without attacks. In a short run on a busy machine a single stall
 * dominates, so the limit there is higher.
 */
const slowerMax = 3;
const shortRunMs = 500;
const topology = join(repositoryRoot, "test", "kit", "recorded-word-count", "topology.ts");
const exclamation = join(repositoryRoot, "labs", "drpc", "solution", "exclamation.ts");

function readResidentMiB({ pid }: ListedProcess): number {
  return Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024;
}

/** Filters out ports without a listener, such as those of free slots. */
async function openPorts(ports: readonly number[]): Promise<number[]> {
  const open: number[] = [];
  for (const port of ports) {
    const socket = await runtime.net
      .connect({ host: "127.0.0.1", port, timeoutMs: timeouts.response })
      .catch(() => null);
    socket?.handle({ data: () => {}, close: () => {} });
    socket?.destroy();
    if (socket !== null) open.push(port);
  }
  return open;
}

/** Makes sequential calls for `forMs`, and returns the 99th percentile latency in milliseconds. */
async function callFor(client: DRPCClient, forMs: number): Promise<number> {
  const tookMs: number[] = [];
  const endMs = runtime.clock.monotonicMs() + forMs;
  for (let number = 0; runtime.clock.monotonicMs() < endMs; number++) {
    const startMs = runtime.clock.monotonicMs();
    assert.equal(await client.execute("exclamation", `call ${number}`), `call ${number}!`);
    tookMs.push(runtime.clock.monotonicMs() - startMs);
    await pause(runtime.timers, callEveryMs);
  }
  return tookMs.sort((a, b) => a - b)[Math.floor(tookMs.length * 0.99)] ?? 0;
}

test("a cluster keeps serving, with bounded memory and latency, under hostile traffic on its ports", {
  timeout: seconds * 3000 + timeouts.largeCluster,
}, async (context) => {
  const [seed = 1] = generateSeeds({ smoke: 1 });
  await using lab = await createClusterHome();
  await lab.up();
  await lab.run(["submit", exclamation, "exclamation-drpc"]);
  const folder = lab.directory.join("records");
  const sentences = Math.ceil(quietSeconds + seconds + textMarginSeconds) * perSecond;
  await lab.run(["submit", topology, "--folder", folder, "--sentences", `${sentences}`, "--rate", `${perSecond}`]);
  const acked = new Acked(folder);
  await acked.reach(1, "a first sentence to be acked");
  const before = await lab.listProcesses();
  const drpc = before.find(({ role }) => role === "drpc");
  await using client = new DRPCClient("127.0.0.1", drpc?.ports[0] ?? 0, { runtime, timeoutMs: timeouts.response });
  await callFor(client, 2000);
  const quietMs = await callFor(client, quietSeconds * 1000);
  const memory = new Map(before.map((row) => [row.id, readResidentMiB(row)]));

  const ports = await openPorts(before.flatMap((row) => row.ports));
  const visits = new Map<string, number>(attacks.map((attack) => [attack, 0]));
  const over = new AbortController();
  const runAttacker = async (number: number): Promise<void> => {
    const random = new SeededRandom(seed, `stranger ${number}`);
    while (!over.signal.aborted) {
      const attack = await visit(ports[random.below(ports.length)] ?? 0, random);
      visits.set(attack, (visits.get(attack) ?? 0) + 1);
      await pause(runtime.timers, random.below(2 * visitEveryMs), over.signal);
    }
  };
  const visiting = Promise.all(Array.from({ length: strangers }, (_, number) => runAttacker(number)));
  // An error is reported below, where the promise is awaited.
  visiting.catch(() => {});
  const hostileMs = await callFor(client, seconds * 1000);
  over.abort();
  await visiting;

  await acked.reach(sentences, `all ${sentences} sentences to be acked (seed ${seed})`);
  const { words, surplus } = await readAccount(folder, sentences);
  const after = await lab.listProcesses();
  assert.deepEqual(
    after.map(({ id, pid }) => [id, pid]),
    before.map(({ id, pid }) => [id, pid]),
    "every process lives on",
  );
  const grown = after.map((row) => [row.id, Math.round(readResidentMiB(row) - (memory.get(row.id) ?? 0))] as const);
  const [most, mostMiB] = grown.reduce((a, b) => (b[1] > a[1] ? b : a));
  const came = [...visits].map(([attack, count]) => `${count} × ${attack}`).join(", ");
  context.diagnostic(`seed ${seed}, ${ports.length} ports, ${came}`);
  context.diagnostic(
    `p99 of a call ${quietMs.toFixed(1)} ms, under visits ${hostileMs.toFixed(1)} ms; ${words} words counted, ${surplus} twice; ` +
      `most memory more: ${most} ${mostMiB} MiB`,
  );
  assert.ok(mostMiB <= grownMiBMax, `${most} has ${mostMiB} MiB more`);
  assert.ok(hostileMs <= Math.max(slowerMax * quietMs, isLong ? 0 : shortRunMs), `${hostileMs} ms after ${quietMs} ms`);
});
