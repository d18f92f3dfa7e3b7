/**
 * Manages simulated workers in place of a cluster. It starts them, restarts dead ones, and tells all of them where the
 * others are.
 */
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import type { SimulatedProcess, SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { planTopology, type TopologyPlan } from "../../../../src/storm/executor/index.ts";
import {
  type Conf,
  mergeConf,
  type StormTopology,
  type TransactionalState,
} from "../../../../src/storm/topology/index.ts";
import { createFrameTransport, type WaterMarks } from "../../../../src/storm/transport/index.ts";
import { Worker } from "../../../../src/storm/worker/index.ts";

export interface CoordinatorOptions {
  readonly world: SimulatedWorld;
  readonly workers: number;
  readonly conf: Conf;
  readonly makeTopology: (process: SimulatedProcess, life: string) => StormTopology;
  /** The time until a dead worker is started again. */
  readonly restartDelayMs: () => number;
  /** Whether the worker starts again at another address. */
  readonly moves: () => boolean;
  /** The state that survives worker restarts. Default: none. */
  readonly transactional?: (process: SimulatedProcess) => TransactionalState;
}

interface Life {
  readonly process: SimulatedProcess;
  readonly worker: Worker;
  readonly name: string;
  listens: boolean;
  started: boolean;
}

/** Small buffer limits, so that back pressure occurs constantly. */
const marks: WaterMarks = { highMarkBytes: 16 * 1024, lowMarkBytes: 4 * 1024 };
const firstPort = 6700;
const portsOfWorker = 1000;

export class Coordinator {
  readonly plan: TopologyPlan;
  readonly problems: StormLabError[] = [];
  readonly failures: unknown[] = [];
  deaths = 0;
  readonly #options: CoordinatorOptions;
  readonly #assignment: readonly (readonly number[])[];
  readonly #lives: Life[] = [];
  readonly #addresses: string[];
  readonly #incarnations: number[];

  constructor(options: CoordinatorOptions) {
    const { world, workers, conf, makeTopology } = options;
    this.#options = options;
    const process = world.start({ host: "coordinator", name: "coordinator" });
    const { description } = makeTopology(process, "plan");
    this.plan = planTopology(description, mergeConf(conf, { "topology.workers": workers }));
    const assignment: number[][] = Array.from({ length: workers }, () => []);
    for (const [index, { tasks }] of this.plan.executors.entries()) assignment[index % workers]?.push(...tasks);
    this.#assignment = assignment;
    this.#incarnations = assignment.map(() => 0);
    this.#addresses = assignment.map((_, worker) => this.#getAddress(worker, 0));
  }

  startAll(): void {
    for (const worker of this.#assignment.keys()) this.#start(worker);
  }

  get allStarted(): boolean {
    return (
      this.#lives.length === this.#assignment.length && this.#lives.every((life) => life.started && life.process.alive)
    );
  }

  /** Whether in all workers nothing is queued or pending, and the spouts are exhausted. */
  get quiet(): boolean {
    return this.allStarted && this.#lives.every(({ worker }) => worker.progress.quiet);
  }

  /** The names of the running spout tasks, in the format of `Emission.life`. */
  get livingSpouts(): Set<string> {
    const spouts = this.plan.components.get("spout")?.tasks ?? [];
    return new Set(
      this.#lives.flatMap(({ name }, worker) =>
        spouts.filter((task) => this.#assignment[worker]?.includes(task)).map((task) => `${name} task ${task}`),
      ),
    );
  }

  findPid(worker: number): number | undefined {
    const process = this.#lives[worker]?.process;
    return process?.alive === true ? process.pid : undefined;
  }

  getHost(worker: number): string {
    return `node${worker}`;
  }

  #getAddress(worker: number, move: number): string {
    const { address } = this.#options.world.host(this.getHost(worker));
    return `tcp://${address}:${firstPort + worker * portsOfWorker + move}`;
  }

  #start(number: number): void {
    const { world, makeTopology, restartDelayMs, moves, transactional } = this.#options;
    const incarnation = this.#incarnations[number]!++;
    if (incarnation > 0 && moves()) this.#addresses[number] = this.#getAddress(number, incarnation);
    const name = `worker ${number} life ${incarnation}`;
    const process = world.start({ host: this.getHost(number), name });
    const listen = this.#addresses[number] as string;
    const transport = createFrameTransport(process.runtime, {
      worker: number,
      topologyId: "word-count-1",
      listen,
      marks,
    });
    const worker = new Worker({
      runtime: process.runtime,
      topologyId: "word-count-1",
      topologyName: "word-count",
      topology: makeTopology(process, name),
      plan: this.plan,
      assignment: new Map(this.#assignment.entries()),
      worker: number,
      port: firstPort,
      codeDirectory: "/",
      ...(transactional === undefined ? {} : { transactional: transactional(process) }),
      transport,
      listener: {
        onFailure: (failure) => this.failures.push(failure.thrown),
        onReportedError: (failure) => this.failures.push(failure.thrown),
        onProblem: (error) => this.problems.push(error),
      },
    });
    const life: Life = { process, worker, name, listens: false, started: false };
    this.#lives[number] = life;
    void this.#bringUp(life);
    void process.exited.then(() => {
      this.deaths++;
      world.at(world.nowMs + restartDelayMs(), () => this.#start(number));
    });
  }

  async #bringUp(life: Life): Promise<void> {
    await life.worker.listen();
    life.listens = true;
    for (const { worker, listens, process } of this.#lives)
      if (listens && process.alive) worker.connect(new Map(this.#addresses.entries()));
    if (!(await life.worker.open()) || !life.process.alive) return;
    life.worker.runner.start(true);
    life.started = true;
  }
}
