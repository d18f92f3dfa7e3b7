/**
 * `npm run bench -- dashboard [--topologies N] [--rounds N] [--quick]` measures how fast the dashboard responds to a
 * key while the word count runs at 20,000 sentences a second, and what the dashboard costs while it follows a cluster
 * with fifty topologies. It runs in a pseudo-terminal with the shell's Node, as a user starts it; that Node may first
 * start a newer one.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { TestTerminal } from "../../test/tui/terminal.ts";
import { BenchCluster, measureIdleCost } from "../cluster/lab.ts";
import { describeMachine, print } from "../kit.ts";
import { measureResponseMs } from "./response-time.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: {
    topologies: { type: "string" },
    rounds: { type: "string", default: "3" },
    quick: { type: "boolean", default: false },
  },
});
const topologies = Number(values.topologies ?? (values.quick ? 3 : 50));
const costMs = values.quick ? 5000 : 30_000;
const presses = values.quick ? 50 : 500;
const settleMs = values.quick ? 3000 : 15_000;
/** The speed of a quick typist. */
const pressEveryMs = 80;
const wordCountWorkers = 2;
const rate = 20_000;
const program = fileURLToPath(new URL("../../bin/storm-lab.mjs", import.meta.url));
const small = fileURLToPath(new URL("small-topology.ts", import.meta.url));
const wordCount = fileURLToPath(new URL("../word-count/topology.ts", import.meta.url));
/** The keys to press, each with the text that appears once its view is open. */
const keys = [
  ["2", "▸topologies"],
  ["9", "▸events"],
  ["5", "▸ZooKeeper"],
  ["1", "▸overview"],
] as const;

print(describeMachine());

await using lab = await BenchCluster.make();
const slots = String(Math.ceil((topologies + wordCountWorkers) / 2));
const size = ["--supervisors", "2", "--slots", slots, "--ports", "free"];
await lab.run("init", "--yes", ...size, "--file", join(lab.home, "cluster.yaml"), "--up");
await lab.run("submit", wordCount, "--workers", String(wordCountWorkers), "--acked", "--rate", String(rate));
await sleep(settleMs);
print(`\nword count at ${rate} sentences/s`);
for (let round = 1; round <= Number(values.rounds); round++) {
  await using terminal = await openDashboard();
  await sleep(settleMs);
  const times: number[] = [];
  for (let press = 0; press < presses; press++) {
    const [key, shown] = keys[press % keys.length] ?? keys[0];
    times.push(await measureResponseMs(terminal, key, shown));
    await sleep(pressEveryMs);
  }
  times.sort((a, b) => a - b);
  const formatQuantile = (share: number) => (times[Math.floor((times.length - 1) * share)] ?? Number.NaN).toFixed(2);
  print(
    `round ${round}: a key is answered after ${formatQuantile(0.5)} ms (p50), ` +
      `${formatQuantile(0.99)} ms (p99), ${formatQuantile(1)} ms (longest)`,
  );
}
await lab.run("kill", "bench-word-count", "--wait-time-secs", "0");

for (let number = 1; number <= topologies; number++) await lab.run("submit", small, `small-${number}`);
await sleep(settleMs);
print(`\n${topologies} topologies`);
for (let round = 1; round <= Number(values.rounds); round++) {
  await using terminal = await openDashboard();
  await sleep(settleMs);
  const rows = terminal.listPids().map((pid) => ({ id: String(pid), role: "dashboard", node: "", pid }));
  const { pssMb, cpu } = await measureIdleCost(rows, costMs);
  print(
    `round ${round}: ${(cpu * 100).toFixed(2)} % of a core, ${pssMb.toFixed(1)} MB PSS in ${rows.length} process(es)`,
  );
}
print("\ngoal: ≤ 3 % of a core, ≤ 120 MB; p99 ≤ 50 ms");

async function openDashboard(): Promise<TestTerminal> {
  const env = { STORM_LAB_HOME: lab.home, STORM_LAB_CLUSTER: "", STORM_LAB_LANG: "en" };
  const terminal = new TestTerminal([findShellNode(), program, "dashboard"], env);
  await terminal.waitFor(/● live/);
  return terminal;
}

/** Finds the Node that a shell would run, because npm scripts prepend a different one to PATH. */
function findShellNode(): string {
  const folders = (process.env.PATH ?? "").split(":").filter((folder) => !folder.includes("node_modules"));
  return folders.map((folder) => join(folder, "node")).find((path) => existsSync(path)) ?? process.execPath;
}
