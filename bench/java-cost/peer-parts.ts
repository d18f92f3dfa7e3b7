/** The parts that run the peer benchmark's jars on both builds. In each round, the earlier build comes first. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { measureIdleCost, sumCpuSeconds } from "../cluster/lab.ts";
import { type Figures, repeat } from "../comparison.ts";
import { listWorkers } from "../peer/compared-cluster.ts";
import { type Contestant, measureInterleaved } from "../peer/interleaved.ts";
import { createOptions, measureFirstTuple, plainWords, slowWords, type Topology } from "../peer/measure.ts";
import { computeLatencies, readMeters } from "../peer/readings.ts";
import { StormLab } from "../peer/storm-lab.ts";
import { wordsPerSentence } from "../word-count/sentences.ts";
import type { Side } from "./side.ts";

export interface Comparison {
  readonly sides: readonly Side[];
  readonly rounds: number;
  /** The factor for all durations: 1, or less with `--quick`. */
  readonly scale: number;
}

const workloads: Readonly<Record<string, Topology>> = {
  "tutorial for Storm 1, no acks": { ...plainWords, isJar: true, shape: "tutorial", acked: false },
  "clicks, 2 workers, acked": { ...plainWords, isJar: true, shape: "clicks", workers: 2 },
  "sensors, 1 worker, acked": { ...plainWords, isJar: true, shape: "sensors" },
};
/** The time at full speed in which one worker compiles its hot code on two cores. */
const warmUpMsPerWorker = 20_000;
const turnMs = 3000;
const firstMinutesMs = 120_000;
const idleMs = 5000;
/** The time in which the last tuples are acked, and the meters write their files. */
const settleMs = 1500;

/** Measures the throughput of three workloads. The builds take short turns. */
export function measureWorkloads({ sides, rounds, scale }: Comparison): Promise<Figures[][]> {
  return withClusters(sides, async (clusters, work) => {
    const columns = ["baseline", "storm-lab"] as const;
    const cases = Object.values(workloads).map((topology) =>
      columns.map(
        (column, index): Contestant => ({
          column,
          side: clusters[index] as StormLab,
          topology,
          conf: {},
          perTuple: wordsPerSentence,
          warmUpMs: scale * warmUpMsPerWorker * topology.workers,
        }),
      ),
    );
    const measured = await measureInterleaved(cases, { work, rounds, measureMs: Math.max(scale * turnMs, settleMs) });
    const getFigures = (round: number, column: Contestant["column"]) =>
      Object.keys(workloads).map((name, index) => [
        `${name}, 1000/s`,
        measured[index]?.get(column)?.[round]?.figures["1000/s"],
      ]);
    return Array.from({ length: rounds }, (_, round) =>
      columns.map((column) => Object.fromEntries(getFigures(round, column))),
    );
  });
}

/** Measures two new workers at 1,000 sentences a second. Both builds run at once, and so under the same conditions. */
export function measureFirstMinutes({ sides, rounds, scale }: Comparison): Promise<Figures[][]> {
  return withClusters(sides, (clusters, work) =>
    repeat(rounds, () => Promise.all(clusters.map((cluster) => measureNewWorkers(cluster, work, scale)))),
  );
}

async function measureNewWorkers(cluster: StormLab, work: string, scale: number): Promise<Figures> {
  const emitMs = scale * firstMinutesMs;
  const options = await createOptions({ work, conf: {} }, { ...slowWords, isJar: true, workers: 2, emitMs });
  await cluster.submit(options);
  await measureFirstTuple(options, 0);
  const readings = await readMeters(options.folder, "spout");
  const [workers] = await Promise.all([listWorkers(cluster, options.name), sleep(emitMs + settleMs)]);
  const cpuSeconds = await sumCpuSeconds(workers);
  const { cpu, pssMb } = await measureIdleCost(workers, idleMs);
  const latencies = computeLatencies(readings, await readMeters(options.folder, "spout"));
  await cluster.kill(options.name);
  return {
    "two minutes at 1,000 sentences/s, processor s": cpuSeconds,
    "at 1,000 sentences/s, p50 ms": latencies["p50 ms"] ?? Number.NaN,
    "two workers afterwards, PSS in MB": pssMb,
    "two workers afterwards, idle, % of a core": 100 * cpu,
  };
}

async function withClusters<Result>(
  sides: readonly Side[],
  measure: (clusters: readonly StormLab[], work: string) => Promise<Result>,
): Promise<Result> {
  await using resources = new AsyncDisposableStack();
  const work = await mkdtemp(join(tmpdir(), "storm-lab-meters-"));
  resources.defer(() => rm(work, { recursive: true, force: true }));
  const clusters: StormLab[] = [];
  for (const side of sides) {
    const cluster = await StormLab.prepareClassroomForTurns(side);
    resources.defer(() => cluster.stop());
    await cluster.start();
    clusters.push(cluster);
  }
  return await measure(clusters, work);
}
