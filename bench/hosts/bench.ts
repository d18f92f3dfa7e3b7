/**
 * `npm run bench -- hosts [--only start,throughput] [--rounds N]` compares a cluster on three SSH hosts with the
 * release's: the time of `up`, each host's idle memory, and the throughput of the word count and of DRPC. The hosts are
 * network namespaces of this machine, so it needs root, and dist/storm-lab.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { program } from "../../test/hosts/control-machine.ts";
import { buildRelease } from "../../test/kit/release.ts";
import { releaseCommit } from "../../test/kit/stored-data/contents.ts";
import { measureWordCount } from "../cluster/throughput.ts";
import { type Figures, printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { HostMeter } from "../lesson/host-meter.ts";
import { HostCluster } from "./host-cluster.ts";

const { values } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string", default: "start,throughput" }, rounds: { type: "string", default: "3" } },
});
const rounds = Number(values.rounds);
const idleMs = 3000;
/** Daemons release their start-up garbage after one or two idle periods of ten seconds. */
const settleMs = 18_000;
const warmUpMs = 4000;
const measureMs = 8000;

print(describeMachine());
const release = buildRelease();
await printComparison(releaseCommit.slice(0, 9), values.only, {
  start: () => repeat(rounds, () => runInTurns(measureStart, release, program)),
  throughput: compareThroughput,
});

async function measureStart(executable: string): Promise<Figures> {
  await using cluster = await HostCluster.make(executable);
  const figures: Figures = { "first up, with the upload, s": await cluster.timeUp() };
  await cluster.down();
  figures["later up, s"] = await cluster.timeUp();
  const measureMemory = async (when: string) => {
    const meter = new HostMeter(cluster.hosts);
    await meter.measure("idle", () => sleep(idleMs));
    for (const [title, megabytes] of Object.entries(meter.peaksMb)) figures[`${when}, ${title}`] = megabytes;
  };
  await measureMemory("right after up");
  await sleep(settleMs);
  await measureMemory("idle");
  return figures;
}

/** Both clusters stay up, so that a round's two samples follow each other before the machine's speed can drift. */
async function compareThroughput(): Promise<Figures[][]> {
  await using before = await HostCluster.make(release);
  await using now = await HostCluster.make(program);
  for (const cluster of [before, now]) await cluster.timeUp();
  const wordCounts = await repeat(rounds, () => runInTurns(measureWords, before, now));
  for (const cluster of [before, now]) {
    await cluster.run("submit", join(checkout, "test/kit/shout-topology.ts"));
    await callFor(cluster, warmUpMs);
  }
  const calls = await repeat(rounds, () => runInTurns((cluster) => callFor(cluster, measureMs), before, now));
  return wordCounts.map((round, at) => round.map((figures, side) => ({ ...figures, ...calls[at]?.[side] })));
}

async function measureWords(cluster: HostCluster): Promise<Figures> {
  return { "word count, acked, sentences/s": await measureWordCount(cluster, ["--acked"], warmUpMs, measureMs) };
}

async function callFor(cluster: HostCluster, ms: number): Promise<Figures> {
  const limits = ["--calls", "100000000", "--seconds", `${ms / 1000}`];
  const report = JSON.parse(await cluster.run("drpc", "bench", "-f", "shout", ...limits, "-o", "json"));
  return { "DRPC through SSH, calls/s": report.callsPerSecond };
}
