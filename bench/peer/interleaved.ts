/**
 * Runs one topology on several sides in short turns, while the other sides are suspended. All sides thus see the same
 * background load, and a JVM gets the time that its JIT compiler needs.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { sum } from "../kit.ts";
import { readMemoryMb } from "../processes.ts";
import { type ClusterProcess, type ComparedCluster, listWorkers, waitUntil } from "./compared-cluster.ts";
import { checkCounts } from "./count-check.ts";
import { createOptions, measureFirstTuple, sumMemoryMb, type Topology, watchCosts } from "./measure.ts";
import type { TopologyOptions } from "./options.ts";
import { computeLatencies, computeRate, hasAdvanced, type Readings, readMeters } from "./readings.ts";
import type { Column, Measurement } from "./report.ts";
import { assertWorkersAlive, signalProcesses } from "./worker-processes.ts";

export interface Contestant {
  readonly column: Column;
  /** A running cluster. */
  readonly side: ComparedCluster;
  readonly topology: Topology;
  /** Overrides the topology's conf. */
  readonly conf: TopologyOptions["conf"];
  /** How many tuples arrive at the last bolts for one tuple of the spout. */
  readonly perTuple: number;
  /** The contestant's total running time before measurement begins. */
  readonly warmUpMs: number;
}

export interface MeasureOptions {
  /** The working directory. */
  readonly work: string;
  readonly rounds: number;
  readonly measureMs: number;
}

/** Warm-up is split into turns, so that no worker is suspended for longer than its supervisor's timeout. */
const warmUpTurnMsMax = 4500;
/** The time after resuming for queues to drain and meters to write new files. */
const settleMs = 1200;

type Measurements = ReadonlyMap<Column, readonly Measurement[]>;

/**
 * Returns the measurements of each case and round. A contestant keeps running if the next case also uses it. Throws a
 * `WorkerEndedError` if a worker exits, because that invalidates its side's figures. Also throws if a count is wrong.
 */
export async function measureInterleaved(
  cases: readonly (readonly Contestant[])[],
  options: MeasureOptions,
): Promise<Measurements[]> {
  const runners = new Set<Runner>();
  const measured: Measurements[] = [];
  try {
    for (const [index, contestants] of cases.entries()) {
      await startMissing(runners, contestants, options.work);
      measured.push(await measureRounds(runners, options));
      const finished = [...runners].filter((runner) => !cases[index + 1]?.some((next) => runner.runs(next)));
      // Resume all runners together, because a check may outlast the supervisor's timeout for a paused worker.
      await Promise.all(finished.map((runner) => runner.check()));
      for (const runner of runners) runner.assertAlive();
      for (const runner of finished) runners.delete(runner);
      await Promise.all(finished.map((runner) => runner.end()));
    }
    return measured;
  } catch (error) {
    // The error may be a missing /proc file, caused by a worker that has exited.
    for (const runner of runners) runner.assertAlive();
    throw error;
  } finally {
    await Promise.all([...runners].map((runner) => runner.end()));
  }
}

/** Starts and warms up the contestants that do not run yet, and adds them to `runners`. */
async function startMissing(runners: Set<Runner>, contestants: readonly Contestant[], work: string): Promise<void> {
  const started: Runner[] = [];
  for (const each of contestants) {
    if ([...runners].some((runner) => runner.runs(each))) continue;
    const runner = await Runner.start(each, work);
    runners.add(runner);
    started.push(runner);
    runner.pause();
  }
  const warmUpTurns = Math.ceil(Math.max(...contestants.map(({ warmUpMs }) => warmUpMs)) / warmUpTurnMsMax);
  for (let turn = 0; turn < warmUpTurns; turn++)
    for (const runner of started) await runner.runResumed(() => sleep(runner.contestant.warmUpMs / warmUpTurns));
}

async function measureRounds(
  runners: ReadonlySet<Runner>,
  { rounds, measureMs }: MeasureOptions,
): Promise<Measurements> {
  const measured = new Map([...runners].map(({ contestant }) => [contestant.column, [] as Measurement[]]));
  for (let round = 0; round < rounds; round++) {
    for (const runner of runners) {
      const one = await runner.runResumed(() => runner.measure(measureMs));
      measured.get(runner.contestant.column)?.push(one);
    }
  }
  return measured;
}

class Runner {
  readonly contestant: Contestant;
  readonly #options: TopologyOptions;
  readonly #workers: readonly ClusterProcess[];
  readonly #daemons: readonly ClusterProcess[];

  private constructor(
    contestant: Contestant,
    options: TopologyOptions,
    workers: readonly ClusterProcess[],
    daemons: readonly ClusterProcess[],
  ) {
    this.contestant = contestant;
    this.#options = options;
    this.#workers = workers;
    this.#daemons = daemons;
  }

  static async start(contestant: Contestant, work: string): Promise<Runner> {
    const options = await createOptions({ work, conf: contestant.conf }, contestant.topology);
    const startMs = Date.now();
    await contestant.side.submit(options);
    await measureFirstTuple(options, startMs);
    const workers = await listWorkers(contestant.side, options.name);
    const daemons = (await contestant.side.processes()).filter(({ role }) =>
      workers.every((each) => each.role !== role),
    );
    return new Runner(contestant, options, workers, daemons);
  }

  runs({ side, column, topology, conf }: Contestant): boolean {
    const own = this.contestant;
    return side === own.side && column === own.column && isDeepStrictEqual([topology, conf], [own.topology, own.conf]);
  }

  pause(): void {
    this.assertAlive();
    signalProcesses(this.#workers, "SIGSTOP");
  }

  assertAlive(): void {
    assertWorkersAlive(this.#workers, this.#owner);
  }

  get #owner(): string {
    return `${this.#options.name} on ${this.contestant.column}`;
  }

  async runResumed<T>(work: () => Promise<T>): Promise<T> {
    this.assertAlive();
    signalProcesses(this.#workers, "SIGCONT");
    const result = await work();
    this.pause();
    return result;
  }

  async measure(measureMs: number): Promise<Measurement> {
    const { folder, acked } = this.#options;
    const read = () => readMeters(folder, acked ? "spout" : "sink");
    const readAfter = async (earlier: Readings) => {
      await waitUntil(`progress of ${this.#owner}`, async () => hasAdvanced(earlier, await read()));
      return read();
    };
    await sleep(settleMs);
    // The last batch may have ended before the suspension, so the turn begins with the next one.
    const before = this.#options.tridentState === undefined ? await read() : await readAfter(await read());
    const costs = await watchCosts(this.#workers);
    await sleep(measureMs);
    const after = await readAfter(before);
    const processes = await costs();
    const daemons = await Promise.all(this.#daemons.map(({ pid }) => readMemoryMb(pid)));
    const rate = computeRate(before, after) / (acked ? 1 : this.contestant.perTuple);
    const figures = {
      "1000/s": rate,
      "1000/cpu s": rate / sum(processes.map(({ cores }) => cores)),
      ...(acked ? computeLatencies(before, after) : {}),
      "workers, MB": sumMemoryMb(processes),
      "all, MB": sumMemoryMb(processes) + sum(daemons.map(({ pss }) => pss)),
    };
    return { figures, processes };
  }

  async check(): Promise<void> {
    if (!this.#options.isChecked) return;
    signalProcesses(this.#workers, "SIGCONT");
    await checkCounts(this.#options, this.#owner);
  }

  async end(): Promise<void> {
    signalProcesses(this.#workers, "SIGCONT");
    await this.contestant.side.kill(this.#options.name);
  }
}
