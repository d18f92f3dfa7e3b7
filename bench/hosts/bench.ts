/**
 * `npm run bench -- hosts [--rounds N]` compares a cluster on three SSH hosts with the release's: the time of `up`,
 * each host's idle memory, and the throughput of the word count and of DRPC. The hosts are network namespaces of this
 * machine, so it needs root, and dist/storm-lab.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { hostsHome, program, startKnownHosts } from "../../test/hosts/control-machine.ts";
import { startProcess, timeouts, waitForOutput } from "../../test/kit/index.ts";
import { buildRelease } from "../../test/kit/release.ts";
import { releaseCommit } from "../../test/kit/stored-data/contents.ts";
import { readSnapshot } from "../cluster/lab.ts";
import { measureWordCount } from "../cluster/throughput.ts";
import { type Figures, printComparison, repeat, runInTurns } from "../comparison.ts";
import { checkout, describeMachine, print } from "../kit.ts";
import { HostMeter } from "../lesson/host-meter.ts";

const { values } = parseArgs({ allowPositionals: true, options: { rounds: { type: "string", default: "3" } } });
const idleMs = 3000;
/** Daemons release their start-up garbage after one or two idle periods of ten seconds. */
const settleMs = 18_000;
const warmUpMs = 4000;
const measureMs = 8000;

print(describeMachine());
const release = buildRelease();
await printComparison(releaseCommit.slice(0, 9), "hosts", {
  hosts: () => repeat(Number(values.rounds), () => runInTurns(measure, release, program)),
});

async function measure(executable: string): Promise<Figures> {
  await using lab = await startKnownHosts();
  const env = { HOME: lab.localHome, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
  const run = (...args: string[]) =>
    waitForOutput(startProcess(executable, args, { cwd: lab.localHome, env }), timeouts.largeCluster);
  const timeUp = async () => {
    const startMs = performance.now();
    await run("up", "--yes");
    return (performance.now() - startMs) / 1000;
  };
  const down = () => run("down", "--yes", "--accept-state-loss");
  try {
    const figures: Figures = { "first up, with the upload, s": await timeUp() };
    await down();
    figures["later up, s"] = await timeUp();
    const measureMemory = async (when: string) => {
      const meter = new HostMeter(lab.hosts);
      await meter.measure("idle", () => sleep(idleMs));
      for (const [title, megabytes] of Object.entries(meter.peaksMb)) figures[`${when}, ${title}`] = megabytes;
    };
    await measureMemory("right after up");
    await sleep(settleMs);
    await measureMemory("idle");
    const folders = lab.hosts.map(({ disk }) => join(disk, hostsHome, "clusters", "three"));
    const cluster = { run, readSnapshot: (id: string, workers: number) => readSnapshot(folders, id, workers) };
    figures["word count, acked, sentences/s"] = await measureWordCount(cluster, ["--acked"], warmUpMs, measureMs);
    await run("submit", join(checkout, "test/kit/shout-topology.ts"));
    const callFor = (ms: number) =>
      run("drpc", "bench", "-f", "shout", "--calls", "100000000", "--seconds", `${ms / 1000}`, "-o", "json");
    await callFor(warmUpMs);
    figures["DRPC through SSH, calls/s"] = JSON.parse(await callFor(measureMs)).callsPerSecond;
    return figures;
  } finally {
    await down();
  }
}
