/**
 * Measures a topology on one side: its speed, the latency of its tuples, the cost of its processes,
 * and how soon it continues after it has lost a worker.
 */
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { readCpuSeconds, readMemoryMb } from "../processes.ts";
import { type ClusterProcess, type ComparedCluster, waitUntil } from "./compared-cluster.ts";
import type { TopologyOptions } from "./options.ts";
import { findFirstAfter, readMeters } from "./readings.ts";
import type { Column, Measurement } from "./report.ts";
import { signalProcesses } from "./worker-processes.ts";

/** The environment and durations of a measurement. */
export interface Arena {
  readonly column: Column;
  /** The cluster to measure, without a topology. It is already running, unless the suite is local. */
  readonly side: ComparedCluster;
  /** The peer's cluster, whichever side is measured. */
  readonly peer: ComparedCluster;
  /** Resources to dispose of when the suite finishes or is interrupted by a signal. */
  readonly resources: AsyncDisposableStack;
  /** Creates another cluster of the same kind without starting it. `stormsPace` selects Storm's timeouts. */
  createCluster(stormsPace?: boolean): Promise<ComparedCluster>;
  /** The working directory. */
  readonly work: string;
  /** Overrides each topology's conf. */
  readonly conf: TopologyOptions["conf"];
  readonly warmUpMs: number;
  readonly measureMs: number;
  /** The workload's scale factor: 1, or less with `--quick`. */
  readonly scale: number;
}

export type Topology = Omit<TopologyOptions, "name" | "folder" | "conf">;

export const plainWords: Topology = { shape: "words", workers: 1, acked: true, rate: 0 };
export const slowWords: Topology = { ...plainWords, rate: 1000 };

/** Measures from the submission to the first acked tuple. */
export async function measureSubmit(arena: Arena, topology = slowWords): Promise<Measurement> {
  const options = await createOptions(arena, topology);
  const startMs = Date.now();
  await arena.side.submit(options);
  const seconds = await measureFirstTuple(options, startMs);
  await arena.side.kill(options.name);
  return { figures: { seconds }, processes: [] };
}

/** Measures what all processes of a cluster cost. */
export async function measureCosts({ side, measureMs }: Arena): Promise<Measurement> {
  const costs = await watchCosts(await side.processes());
  await sleep(measureMs);
  const processes = await costs();
  return { figures: { "all, MB": sumMemoryMb(processes) }, processes };
}

/** Measures from a cold start to the first acked tuple, or to the first received tuple if acking is off. */
export async function measureColdStart(arena: Arena, topology = slowWords): Promise<Measurement> {
  const options = await createOptions(arena, topology);
  const side = await arena.createCluster();
  const startMs = Date.now();
  await side.start();
  await side.submit(options);
  const seconds = await measureFirstTuple(options, startMs);
  await side.stop();
  return { figures: { seconds }, processes: [] };
}

/** Measures from the end of a topology's only worker to the first tuple that another worker has acked. */
export async function measureRecovery(arena: Arena, side: ComparedCluster): Promise<number> {
  const options = await createOptions(arena, slowWords);
  await side.submit(options);
  await measureFirstTuple(options, 0);
  await sleep(arena.warmUpMs);
  return killWorkers(side, options);
}

/** Measures a jar's startup time, the memory of all processes, and the recovery time after kill -9. */
export async function measureJar(arena: Arena): Promise<Measurement> {
  const { side, warmUpMs } = arena;
  const topology: Topology = { ...slowWords, isJar: true };
  // Discard the first submission, because it also downloads Apache Storm or warms up Apache's daemons.
  if (!hadJar.has(side)) await measureSubmit(arena, topology);
  hadJar.add(side);
  const options = await createOptions(arena, topology);
  const startMs = Date.now();
  await side.submit(options);
  const submit = await measureFirstTuple(options, startMs);
  const { figures, processes } = await measureCosts({ ...arena, measureMs: warmUpMs });
  return {
    figures: { "submit, s": submit, ...figures, "killed worker, s": await killWorkers(side, options) },
    processes,
  };
}

const hadJar = new WeakSet<ComparedCluster>();

/** Kills the workers, and returns the seconds until a new worker acks a tuple. Finally kills the topology. */
async function killWorkers(side: ComparedCluster, options: TopologyOptions): Promise<number> {
  const workers = (await side.processes()).filter(({ role }) => role === "worker");
  const killMs = Date.now();
  signalProcesses(workers, "SIGKILL");
  const seconds = await measureFirstTuple(options, killMs);
  await side.kill(options.name);
  return seconds;
}

/** Returns the seconds from `sinceMs` to the first tuple of a process that began counting after that time. */
export async function measureFirstTuple({ folder, acked }: TopologyOptions, sinceMs: number): Promise<number> {
  let first: number | undefined;
  await waitUntil("the first tuples", async () => {
    first = findFirstAfter(await readMeters(folder, acked ? "spout" : "sink"), sinceMs);
    return first !== undefined;
  });
  return ((first ?? Number.NaN) - sinceMs) / 1000;
}

export async function createOptions(
  { work, conf }: Pick<Arena, "work" | "conf">,
  topology: Topology,
): Promise<TopologyOptions> {
  const folder = await mkdtemp(join(work, "meters-"));
  return { ...topology, conf, folder, name: `peer-${topology.shape}-${Date.now()}` };
}

export function sumMemoryMb(processes: Measurement["processes"]): number {
  return processes.reduce((sum, { pssMb }) => sum + pssMb, 0);
}

/** Starts measuring, and returns a function that reports each process's resource usage so far. */
export async function watchCosts(
  processes: readonly ClusterProcess[],
): Promise<() => Promise<Measurement["processes"]>> {
  const readCpu = () => Promise.all(processes.map(({ pid }) => readCpuSeconds(pid)));
  const before = await readCpu();
  const startMs = performance.now();
  return async () => {
    const after = await readCpu();
    const seconds = (performance.now() - startMs) / 1000;
    const memory = await Promise.all(processes.map(({ pid }) => readMemoryMb(pid)));
    return processes.map(({ role }, index) => ({
      role,
      pssMb: memory[index]!.pss,
      cores: (after[index]! - before[index]!) / seconds,
    }));
  };
}
