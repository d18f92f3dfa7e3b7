/**
 * `npm run bench -- drpc-topology [--rounds N] [--quick]` measures the DRPC labs on a cluster of real processes,
 * with calls from another process: `exclamation` on one worker and on two, and `reach` with one task for each bolt on
 * one worker, and with four on two. It prints a table, the goals and one JSON object.
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchCluster } from "../cluster/lab.ts";
import { describeMachine, print } from "../kit.ts";

interface Figures {
  readonly callsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

const { values } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "3" }, quick: { type: "boolean", default: false } },
});
const scale = values.quick ? 0.1 : 1;
const exclamation = fileURLToPath(new URL("../../labs/06-drpc/solution/exclamation.ts", import.meta.url));
const reach = fileURLToPath(new URL("../../labs/06-drpc/solution/reach-topology.ts", import.meta.url));
/** The loads to measure: the number of clients, and the total number of calls. */
const loads: ReadonlyArray<readonly [clients: number, calls: number]> = [
  [1, 20_000 * scale],
  [32, 200_000 * scale],
  [1000, 200_000 * scale],
];
const workerCounts = ["1", "2"] as const;
const reachCases = [
  { name: "reach, 1 task on 1 worker", submitArgs: ["--tasks", "1", "--workers", "1"] },
  { name: "reach, 4 tasks on 2 workers", submitArgs: ["--tasks", "4", "--workers", "2"] },
] as const;
const reachCalls = 1000 * scale;
/** This many clients keep both workers busy. */
const reachClients = 16;

const found = new Map<string, Figures[]>();
print(describeMachine());
for (let round = 0; round < Number(values.rounds); round++) await measure();
print(`\n${"".padEnd(46)}${"calls/s".padStart(10)}${"p50 ms".padStart(10)}${"p99 ms".padStart(10)}`);
for (const name of found.keys())
  print(
    `${name.padEnd(46)}${getFigure(name, "callsPerSecond").toFixed(0).padStart(10)}` +
      `${formatCell(name, "p50Ms")}${formatCell(name, "p99Ms")}`,
  );
print("");
const goals: readonly (readonly [what: string, value: number, goal: string])[] = [
  ["1 worker, sequential p50, ms", getFigure("1 worker, 1 client", "p50Ms"), "≤ 0.5"],
  ["1 worker, sequential p99, ms", getFigure("1 worker, 1 client", "p99Ms"), "≤ 3"],
  ["1 worker, 32 clients, calls/s", getFigure("1 worker, 32 clients", "callsPerSecond"), "≥ 18000"],
  ["2 workers, sequential p50, ms", getFigure("2 workers, 1 client", "p50Ms"), "≤ 1"],
  ["2 workers, 32 clients, calls/s", getFigure("2 workers, 32 clients", "callsPerSecond"), "≥ 12000"],
  ["1 worker, 1000 clients / 32 clients", computeRatio("1 worker, 1000 clients", "1 worker, 32 clients"), "≥ 1"],
  ["reach, 4 tasks on 2 workers / 1 task on 1", computeRatio(reachCases[1].name, reachCases[0].name), "> 1"],
];
for (const [what, value, goal] of goals) print(`${what.padEnd(46)}${value.toFixed(2).padStart(10)}   goal ${goal}`);
print(JSON.stringify(Object.fromEntries(found)));

async function measure(): Promise<void> {
  await using lab = await BenchCluster.make();
  await lab.run("up", "--ports", "free");
  for (const workers of workerCounts) {
    await lab.run("submit", exclamation, "exclamation-drpc", workers);
    await warmUp(lab, "exclamation", "hello", 5000 * scale);
    for (const [clients, calls] of loads) {
      const name = `${workers} worker${workers === "1" ? "" : "s"}, ${clients} client${clients === 1 ? "" : "s"}`;
      await measureCase(lab, name, "exclamation", "hello", clients, calls);
    }
    await lab.run("kill", "exclamation-drpc", "-w", "0");
  }
  for (const { name, submitArgs } of reachCases) {
    await lab.run("submit", reach, ...submitArgs);
    await warmUp(lab, "reach", "http://baidu.com", 100 * scale);
    await measureCase(lab, name, "reach", "http://baidu.com", reachClients, reachCalls);
    await lab.run("kill", "reach-drpc", "-w", "0");
  }
}

async function warmUp(lab: BenchCluster, name: string, args: string, calls: number): Promise<void> {
  await lab.run("drpc", "bench", "-f", name, "-a", args, "--clients", "4", "--calls", String(calls));
}

async function measureCase(
  lab: BenchCluster,
  label: string,
  name: string,
  args: string,
  clients: number,
  calls: number,
): Promise<void> {
  const cliArgs = ["-f", name, "-a", args, "--clients", String(clients), "--calls", String(calls), "-o", "json"];
  const figures = JSON.parse(await lab.run("drpc", "bench", ...cliArgs)) as Figures;
  found.set(label, [...(found.get(label) ?? []), figures]);
}

function getFigure(name: string, which: keyof Figures): number {
  const sorted = (found.get(name) ?? []).map((each) => each[which]).sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}

function computeRatio(name: string, other: string): number {
  return getFigure(name, "callsPerSecond") / getFigure(other, "callsPerSecond");
}

function formatCell(name: string, which: keyof Figures): string {
  return getFigure(name, which).toFixed(3).padStart(10);
}
