/**
 * `npm run bench -- cluster [--rounds N] [--quick]` measures a cluster of three ZooKeeper servers, nimbus and two
 * supervisors, with the short classroom timeouts. It measures the times for startup, submission and failover, the idle
 * resource usage, and the throughput of two workers compared with two local processes. It prints a table, the goals and
 * one JSON object.
 */
import { readFile } from "node:fs/promises";
import { loadavg } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { describeMachine, median, print, runForFigures } from "../kit.ts";
import { BenchCluster, getFileSize, measureIdleCost, type Row, waitForGrowth } from "./lab.ts";
import { measureWordCount } from "./throughput.ts";

type Figures = Record<string, number>;

const { values } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "3" }, quick: { type: "boolean", default: false } },
});
const idleMs = values.quick ? 5000 : 30_000;
const measureMs = values.quick ? 5000 : 15_000;
const warmUpMs = values.quick ? 3000 : 6000;
/** The classroom default of `nimbus.task.timeout.secs`. */
const taskTimeoutSecs = 5;
/** The classroom default of `nimbus.task.launch.secs`. */
const taskLaunchMs = 10_000;
const goals: readonly (readonly [figure: string, goal: number, better: "less" | "more"])[] = [
  ["up until it takes a topology, s", 2.5, "less"],
  ["submit to first acked tuple, s", 1.5, "less"],
  ["killed worker to tuples again, s", 1.5, "less"],
  ["killed supervisor and its workers to tuples again, s", taskTimeoutSecs + 3, "less"],
  ["idle: PSS of all processes, MB", 190, "less"],
  ["idle: share of a core, %", 3, "less"],
  ["two workers / two local processes", 1, "more"],
  ["two workers / two local processes, acked", 1, "more"],
];
const recorded = fileURLToPath(new URL("../../test/kit/recorded-word-count/topology.ts", import.meta.url));
const wordCountCase = new URL("../word-count/case.ts", import.meta.url);

print(describeMachine());
const found = new Map<string, number[]>();
for (let round = 0; round < Number(values.rounds); round++) {
  for (const [figure, value] of Object.entries(await measure()))
    found.set(figure, [...(found.get(figure) ?? []), value]);
}
print("");
for (const [figure, all] of found) print(`${figure.padEnd(56)}${formatSpread(all).padStart(36)}`);
print("");
for (const [figure, goal, better] of goals) {
  const sign = better === "less" ? "≤" : "≥";
  print(
    `${figure.padEnd(56)}${median(found.get(figure) ?? [])
      .toFixed(2)
      .padStart(10)}   goal ${sign} ${goal}`,
  );
}
print(JSON.stringify({ figures: Object.fromEntries(found), load: loadavg() }));

async function measure(): Promise<Figures> {
  await using lab = await BenchCluster.make();
  const startMs = performance.now();
  await lab.run("up", "--ports", "free");
  const figures: Figures = { "up until it takes a topology, s": (performance.now() - startMs) / 1000 };
  // The DRPC server is excluded from the idle cost.
  const idle = await measureIdleCost(
    (await lab.processes()).filter(({ role }) => role !== "drpc"),
    idleMs,
  );
  figures["idle: PSS of all processes, MB"] = idle.pssMb;
  figures["idle: RSS of all processes, MB"] = idle.rssMb;
  figures["idle: share of a core, %"] = idle.cpu * 100;
  await measureFailovers(lab, figures);
  for (const acked of [false, true]) await measureThroughput(lab, acked, figures);
  return figures;
}

/** Measures failover times. The topology writes files that show when tuples are acked, and by which worker. */
async function measureFailovers(lab: BenchCluster, figures: Figures): Promise<void> {
  const folder = join(lab.home, "records");
  const acks = join(folder, "acks-0");
  const startMs = performance.now();
  const submitted = lab.run("submit", recorded, "--folder", folder, "--sentences", "1000000", "--rate", "500");
  figures["submit to first acked tuple, s"] = (await waitForGrowth(acks, 0, startMs)) / 1000;
  await submitted;
  const { worker } = await findSpoutProcesses(lab, folder);
  figures["killed worker to tuples again, s"] = await measureRecovery([worker], acks);
  // Within its launch timeout, an executor counts as alive even without a heartbeat.
  await sleep(taskLaunchMs);
  const { node } = await findSpoutProcesses(lab, folder);
  const all = node.filter(({ role }) => role === "supervisor" || role === "worker");
  figures["killed supervisor and its workers to tuples again, s"] = await measureRecovery(all, acks);
  await lab.run("start");
  await lab.run("kill", "recorded-word-count", "-w", "0");
}

/**
 * Finds the worker that runs spout task 0, using the pid that the task wrote to a file. Also returns all processes on
 * that worker's node.
 */
async function findSpoutProcesses(
  lab: BenchCluster,
  folder: string,
): Promise<{ readonly worker: Row; readonly node: readonly Row[] }> {
  const lives = (await readFile(join(folder, "emits-0"), "utf8")).match(/^open \d+ \d+$/gm) ?? [];
  const pid = Number(lives.at(-1)?.split(" ")[2]);
  const rows = await lab.processes();
  const worker = rows.find((row) => row.pid === pid);
  if (worker === undefined) throw new Error(`process ${pid}, which has the spout, is no worker that runs`);
  return { worker, node: rows.filter(({ node }) => node === worker.node) };
}

async function measureRecovery(rows: readonly Row[], acks: string): Promise<number> {
  for (const { pid } of rows) process.kill(pid, "SIGKILL");
  const startMs = performance.now();
  return (await waitForGrowth(acks, await getFileSize(acks), startMs)) / 1000;
}

async function measureThroughput(lab: BenchCluster, acked: boolean, figures: Figures): Promise<void> {
  const args = acked ? ["--acked"] : [];
  const suffix = acked ? ", acked" : "";
  const processes = await runForFigures<Figures>(wordCountCase, `two processes${suffix}`, warmUpMs, measureMs);
  const local = processes.sentencesPerSecond ?? 0;
  const rate = await measureWordCount(lab, args, warmUpMs, measureMs);
  figures[`two workers${suffix}, sentences/s`] = rate;
  figures[`two local processes${suffix}, sentences/s`] = local;
  figures[`two workers / two local processes${suffix}`] = rate / local;
}

function formatSpread(all: readonly number[]): string {
  const format = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: value < 100 ? 2 : 0 });
  return `${format(median(all))} (${format(Math.min(...all))} – ${format(Math.max(...all))})`;
}
