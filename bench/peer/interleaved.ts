/**
 * Runs one topology on several sides, one side at a time in short turns, while the others are stopped. So all have the same machine,
 * whatever else it does, and a JVM gets the half minute of work after which its code is compiled.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type ClusterProcess, type ComparedCluster, listWorkers } from "./compared-cluster.ts";
import { createOptions, measureFirstTuple, sumMemoryMb, type Topology, watchCosts } from "./measure.ts";
import type { TopologyOptions } from "./options.ts";
import { computeLatencies, computeRate, readMeters } from "./readings.ts";
import type { Column, Measurement } from "./report.ts";
import { assertWorkersAlive, signalProcesses } from "./worker-processes.ts";

export interface Contestant {
  readonly column: Column;
  /** A running cluster. */
  readonly side: ComparedCluster;
  /** Overrides the topology's conf. */
  readonly conf: TopologyOptions["conf"];
  /** How long it runs in total before it is measured. */
  readonly warmUpMs: number;
}

export interface MeasureOptions {
  /** The folder for files. */
  readonly work: string;
  readonly rounds: number;
  readonly measureMs: number;
}

/** Warming up happens in turns, too. No worker may be stopped longer than its supervisor waits. */
const warmUpTurns = 7;
/** After a stop, queued work needs this long to finish, and the meters to write new files. */
const settleMs = 1200;

/**
 * Returns the measurements of each round. `perTuple`: how many tuples arrive at the last bolts for one tuple of the spout. Throws a
 * `WorkerEndedError` if a worker ends meanwhile, since all figures of its side are then worthless.
 */
export async function measureInterleaved(
  contestants: readonly Contestant[],
  topology: Topology,
  perTuple: number,
  { work, rounds, measureMs }: MeasureOptions,
): Promise<ReadonlyMap<Column, readonly Measurement[]>> {
  const runners: Runner[] = [];
  try {
    for (const each of contestants) {
      const runner = await Runner.start(each, work, topology);
      runners.push(runner);
      runner.pause();
    }
    for (let turn = 0; turn < warmUpTurns; turn++)
      for (const runner of runners) await runner.runResumed(() => sleep(runner.contestant.warmUpMs / warmUpTurns));
    const measured = new Map(contestants.map(({ column }) => [column, [] as Measurement[]]));
    for (let round = 0; round < rounds; round++) {
      for (const runner of runners) {
        const one = await runner.runResumed(() => runner.measure(measureMs, perTuple));
        measured.get(runner.contestant.column)?.push(one);
      }
    }
    for (const runner of runners) runner.assertAlive();
    return measured;
  } catch (error) {
    // A worker's end also shows as a file that is missing in /proc.
    for (const runner of runners) runner.assertAlive();
    throw error;
  } finally {
    await Promise.all(runners.map((runner) => runner.end()));
  }
}

class Runner {
  readonly contestant: Contestant;
  readonly #options: TopologyOptions;
  readonly #workers: readonly ClusterProcess[];

  private constructor(contestant: Contestant, options: TopologyOptions, workers: readonly ClusterProcess[]) {
    this.contestant = contestant;
    this.#options = options;
    this.#workers = workers;
  }

  static async start(contestant: Contestant, work: string, topology: Topology): Promise<Runner> {
    const options = await createOptions({ work, conf: contestant.conf }, topology);
    const startMs = Date.now();
    await contestant.side.submit(options);
    await measureFirstTuple(options, startMs);
    return new Runner(contestant, options, await listWorkers(contestant.side, options.name));
  }

  pause(): void {
    this.assertAlive();
    signalProcesses(this.#workers, "SIGSTOP");
  }

  assertAlive(): void {
    assertWorkersAlive(this.#workers, `${this.#options.name} on ${this.contestant.column}`);
  }

  async runResumed<T>(work: () => Promise<T>): Promise<T> {
    this.assertAlive();
    signalProcesses(this.#workers, "SIGCONT");
    const result = await work();
    this.pause();
    return result;
  }

  async measure(measureMs: number, perTuple: number): Promise<Measurement> {
    const { folder, acked } = this.#options;
    const read = () => readMeters(folder, acked ? "spout" : "sink");
    await sleep(settleMs);
    const costs = await watchCosts(this.#workers);
    const before = await read();
    await sleep(measureMs);
    const after = await read();
    const processes = await costs();
    const figures = {
      "1000/s": computeRate(before, after) / (acked ? 1 : perTuple),
      ...(acked ? computeLatencies(before, after) : {}),
      "workers, MB": sumMemoryMb(processes),
    };
    return { figures, processes };
  }

  async end(): Promise<void> {
    signalProcesses(this.#workers, "SIGCONT");
    await this.contestant.side.kill(this.#options.name);
  }
}
