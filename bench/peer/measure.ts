/**
 * Measures a topology on one side: its speed, the latency of its tuples, the cost of its processes, and how soon it continues after it has
 * lost a worker.
 */
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { cpuSeconds, memoryMb } from "../processes.ts";
import type { TopologyOptions } from "./options.ts";
import { firstAfter, readMeters } from "./readings.ts";
import type { Column, Measurement } from "./report.ts";
import { type Side, type SideProcess, until } from "./side.ts";
import { signalProcesses } from "./worker-processes.ts";

/** Where to measure, and for how long. */
export interface Arena {
  readonly column: Column;
  /** A running cluster without a topology. */
  readonly side: Side;
  /** Returns another cluster of the same kind that does not run yet. `stormsPace`: with Storm's timeouts where its own are shorter. */
  fresh(stormsPace?: boolean): Promise<Side>;
  /** The folder for files. */
  readonly work: string;
  /** Overrides each topology's conf. */
  readonly conf: TopologyOptions["conf"];
  readonly warmUpMs: number;
  readonly measureMs: number;
}

export type Topology = Omit<TopologyOptions, "name" | "folder" | "conf">;

export const plainWords: Topology = { shape: "words", workers: 1, acked: true, rate: 0 };
export const slowWords: Topology = { ...plainWords, rate: 1000 };

/** Measures from the submission to the first acked tuple. */
export async function measureSubmit(arena: Arena, topology = slowWords): Promise<Measurement> {
  const options = await optionsFor(arena, topology);
  const startMs = Date.now();
  await arena.side.submit(options);
  const seconds = await firstTuple(options, startMs);
  await arena.side.kill(options.name);
  return { figures: { seconds }, processes: [] };
}

/** Measures what all processes of a cluster cost. */
export async function measureCosts({ side, measureMs }: Arena): Promise<Measurement> {
  const costs = await watchCosts(await side.processes());
  await sleep(measureMs);
  const processes = await costs();
  return { figures: { "all, MB": memoryOf(processes) }, processes };
}

/** Measures from no process at all to the first acked tuple. */
export async function measureColdStart(arena: Arena): Promise<Measurement> {
  const options = await optionsFor(arena, slowWords);
  const side = await arena.fresh();
  const startMs = Date.now();
  await side.start();
  await side.submit(options);
  const seconds = await firstTuple(options, startMs);
  await side.stop();
  return { figures: { seconds }, processes: [] };
}

/** Measures from the end of a topology's only worker to the first tuple that another worker has acked. */
export async function measureRecovery(arena: Arena, side: Side): Promise<number> {
  const options = await optionsFor(arena, slowWords);
  await side.submit(options);
  await firstTuple(options, 0);
  await sleep(arena.warmUpMs);
  return killWorkers(side, options);
}

/** Measures the life of a jar on a cluster: its start, the memory of all processes, and its return after kill -9. */
export async function measureJar(arena: Arena): Promise<Measurement> {
  const { side, warmUpMs } = arena;
  const topology: Topology = { ...slowWords, isJar: true };
  // A cluster's first jar also fetches Apache Storm, or warms up Apache's daemons.
  if (!hadJar.has(side)) await measureSubmit(arena, topology);
  hadJar.add(side);
  const options = await optionsFor(arena, topology);
  const startMs = Date.now();
  await side.submit(options);
  const submit = await firstTuple(options, startMs);
  const { figures, processes } = await measureCosts({ ...arena, measureMs: warmUpMs });
  return {
    figures: { "submit, s": submit, ...figures, "killed worker, s": await killWorkers(side, options) },
    processes,
  };
}

const hadJar = new WeakSet<Side>();

/** Returns the seconds until a new worker has acked a tuple. Then the topology is killed, too. */
async function killWorkers(side: Side, options: TopologyOptions): Promise<number> {
  const workers = (await side.processes()).filter(({ role }) => role === "worker");
  const killMs = Date.now();
  signalProcesses(workers, "SIGKILL");
  const seconds = await firstTuple(options, killMs);
  await side.kill(options.name);
  return seconds;
}

/** Returns when a process that began to count after `sinceMs` had its first tuple, in seconds since then. */
export async function firstTuple({ folder, acked }: TopologyOptions, sinceMs: number): Promise<number> {
  let first: number | undefined;
  await until("the first tuples", async () => {
    first = firstAfter(await readMeters(folder, acked ? "spout" : "sink"), sinceMs);
    return first !== undefined;
  });
  return ((first ?? Number.NaN) - sinceMs) / 1000;
}

export async function optionsFor(
  { work, conf }: Pick<Arena, "work" | "conf">,
  topology: Topology,
): Promise<TopologyOptions> {
  const folder = await mkdtemp(join(work, "meters-"));
  return { ...topology, conf, folder, name: `peer-${topology.shape}-${Date.now()}` };
}

export function memoryOf(processes: Measurement["processes"]): number {
  return processes.reduce((sum, { pssMb }) => sum + pssMb, 0);
}

/** Resolves with a function that returns what each process has cost since. */
export async function watchCosts(processes: readonly SideProcess[]): Promise<() => Promise<Measurement["processes"]>> {
  const cpu = () => Promise.all(processes.map(({ pid }) => cpuSeconds(pid)));
  const [before, startMs] = [await cpu(), performance.now()];
  return async () => {
    const [after, seconds] = [await cpu(), (performance.now() - startMs) / 1000];
    const memory = await Promise.all(processes.map(({ pid }) => memoryMb(pid)));
    return processes.map(({ role }, index) => ({
      role,
      pssMb: memory[index]!.pss,
      cores: (after[index]! - before[index]!) / seconds,
    }));
  };
}
