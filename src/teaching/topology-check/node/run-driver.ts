/** Takes one scenario from the start of its workers to its record. It kills and restarts the workers, as a supervisor would. */
import type { StormLabError } from "../../../platform/base/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import type { Fault, RunRecord, Scenario, TopologyGraph } from "../runner.ts";
import type { WorkerListener } from "./probed-worker.ts";
import { RunMonitor } from "./run-monitor.ts";
import type { ScenarioPlan } from "./scenario-plan.ts";
import type { Storage } from "./storage.ts";
import type { Timing } from "./timing.ts";

/** The processes of one run, simulated or real. */
export interface WorkerProcesses {
  /** Resolves when these workers listen, and all workers know their addresses. */
  start(workers: readonly number[], scenario: Scenario, getListener: (worker: number) => WorkerListener): Promise<void>;
  /** Resolves when the worker is dead, and its listener has heard its last event. */
  kill(worker: number): Promise<void>;
  /** Resolves when the listeners have heard the last snapshots. */
  finish(): Promise<void>;
}

export interface RunDriverOptions {
  readonly runtime: Pick<Runtime, "clock" | "timers">;
  readonly graph: TopologyGraph;
  readonly scenario: Scenario;
  readonly scenarioPlan: ScenarioPlan;
  readonly timing: Timing;
  readonly processes: WorkerProcesses;
  readonly storage: Storage;
  readonly signal: AbortSignal;
}

/** A run is given up when its code has thrown this often. */
const errorsMax = 5;

export class RunDriver {
  readonly #options: RunDriverOptions;
  readonly #monitor: RunMonitor;
  readonly #doomed = new Set<number>();
  #faults: readonly Fault[];
  #firstError: StormLabError | null = null;
  #errors = 0;
  #wake: () => void = () => {};

  constructor(options: RunDriverOptions) {
    this.#options = options;
    this.#faults = options.scenario.faults;
    this.#monitor = new RunMonitor(options.graph, options.scenarioPlan, options.scenario, options.timing);
  }

  /** Rejects with the user's error if it comes before any fault. The caller ends the workers. */
  async run(): Promise<RunRecord> {
    const { runtime, scenarioPlan, timing, processes, storage, signal } = this.#options;
    await this.#start([...scenarioPlan.assignment.keys()]);
    const startedMs = runtime.clock.monotonicMs();
    let ending: RunRecord["ending"] | null = null;
    while (ending === null) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        runtime.timers.after(timing.pollMs, resolve);
      });
      signal.throwIfAborted();
      if (this.#firstError !== null) throw this.#firstError;
      while (this.#doomed.size > 0 && this.#errors <= errorsMax) await this.#restart();
      ending = this.#errors > errorsMax ? "unfinished" : this.#monitor.check(runtime.clock.monotonicMs() - startedMs);
    }
    await processes.finish();
    const { events, limitedSpouts } = this.#monitor;
    return {
      tasks: scenarioPlan.tasks,
      events,
      ending,
      limitedSpouts: [...limitedSpouts],
      stored: await storage.close(),
    };
  }

  async #restart(): Promise<void> {
    const { runtime, scenarioPlan, timing, processes } = this.#options;
    const workers = [...this.#doomed];
    await pause(runtime.timers, timing.killDelayMs);
    for (const worker of workers) {
      await processes.kill(worker);
      this.#doomed.delete(worker);
      for (const task of scenarioPlan.tasks)
        if (task.worker === worker) this.#monitor.add({ kind: "death", task: task.id });
    }
    await this.#start(workers);
  }

  #start(workers: readonly number[]): Promise<void> {
    const { processes, scenario } = this.#options;
    return processes.start(workers, { ...scenario, faults: this.#faults }, (worker) => this.#createListener(worker));
  }

  #createListener(worker: number): WorkerListener {
    const { scenario, scenarioPlan, storage } = this.#options;
    const monitor = this.#monitor;
    const doom = (workers: Iterable<number>): void => {
      for (const each of workers) this.#doomed.add(each);
      this.#wake();
    };
    return {
      onEvent: (event) => {
        if (!monitor.isHopeless || event.kind === "snapshot") monitor.add(event);
        if (monitor.isHopeless) this.#wake();
      },
      onHeld: () => monitor.addHeld(),
      onLimit: (component) => monitor.limitedSpouts.add(component),
      onFault: (fault) => {
        this.#faults = this.#faults.filter((each) => JSON.stringify(each) !== JSON.stringify(fault));
        if ("step" in fault) doom(fault.kind === "kill" ? [worker] : scenarioPlan.assignment.keys());
      },
      onError: (error) => {
        if (this.#faults.length === scenario.faults.length) this.#firstError ??= error;
        const tasks = scenarioPlan.tasks.filter((task) => task.worker === worker);
        const task = tasks.find(({ id }) => error.message.includes(`(task ${id})`)) ?? tasks[0];
        if (task !== undefined) monitor.add({ kind: "error", task: task.id, text: error.message });
        this.#errors++;
        doom([worker]);
      },
      requestStorage: (request) => storage.handle(request),
    };
  }
}
