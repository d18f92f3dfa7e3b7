/** Measures once a second how busy this thread is, and tells the routes how loaded their targets are. */
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { BoltExecutor, Executor, SpoutExecutor } from "./executor.ts";
import type { LoadLookup, Route } from "./groupings.ts";
import type { RemoteOutlet } from "./outputs.ts";
import type { TaskCalls } from "./task-calls.ts";
import type { TurnScheduler } from "./turn-scheduler.ts";

export interface LoadMonitorOptions {
  readonly runtime: Runtime;
  readonly turns: TurnScheduler;
  readonly calls: TaskCalls;
  /** The remote tasks that are applying backpressure. */
  readonly held: ReadonlySet<number>;
  readonly remote: RemoteOutlet;
  readonly findExecutor: (taskId: number) => Executor | undefined;
  /** Called before each measurement, so that other checks need no timer of their own. */
  readonly onSecond: () => void;
}

const refreshMs = 1000;
/** One second holds too few calls of a slow bolt for a steady figure. */
const busySamplesMax = 5;

export class LoadMonitor {
  /** The fraction of the last few seconds that was spent running turns. */
  busyShare = 0;
  readonly #options: LoadMonitorOptions;
  #timer: Timer | null = null;
  /** The totals at the last measurements, oldest first. A long call delays the timer, so the intervals vary. */
  readonly #samples: { readonly atMs: number; readonly busyMs: number }[] = [];
  /** The CPU time of the process at the last measurement, or null if the OS does not report it. */
  #cpuMs: number | null = null;

  constructor(options: LoadMonitorOptions) {
    this.#options = options;
  }

  start(executors: () => readonly (SpoutExecutor | BoltExecutor)[]): void {
    this.#samples.push({ atMs: this.#options.runtime.clock.monotonicMs(), busyMs: 0 });
    this.#timer = this.#options.runtime.timers.every(refreshMs, () => this.#refresh(executors()));
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /**
   * Returns the fraction of the last interval in which this thread was busy, capped by the CPU time of the process.
   * Time spent waiting for a CPU does not count, because sending tuples to other workers would not reduce it.
   */
  #takeBusyShare(): number {
    const { processes } = this.#options.runtime;
    const before = this.#cpuMs;
    this.#cpuMs = processes.getCpuMs(processes.pid);
    const hadMs = before === null || this.#cpuMs === null ? refreshMs : this.#cpuMs - before;
    const busyMs = this.#options.turns.takeBusyMs(hadMs);
    this.#addSample(busyMs);
    return Math.min(1, Math.min(busyMs, hadMs) / refreshMs);
  }

  #addSample(busyMs: number): void {
    const samples = this.#samples;
    const now = { atMs: this.#options.runtime.clock.monotonicMs(), busyMs: (samples.at(-1)?.busyMs ?? 0) + busyMs };
    const [oldest = now] = samples;
    this.busyShare = Math.min(1, (now.busyMs - oldest.busyMs) / Math.max(1, now.atMs - oldest.atMs));
    if (samples.push(now) > busySamplesMax) samples.shift();
  }

  #refresh(executors: readonly (SpoutExecutor | BoltExecutor)[]): void {
    const { remote, held, calls, findExecutor } = this.#options;
    this.#options.onSecond();
    const busy = this.#takeBusyShare();
    const getLoad: LoadLookup = (taskId) => {
      const executor = findExecutor(taskId);
      if (executor !== undefined) return Math.min(1, executor.queue.load);
      return held.has(taskId) ? 1 : remote.getLoad(taskId);
    };
    // Refresh each route only once, because the tasks of a component share routes.
    const done = new Set<Route>();
    for (const executor of executors) {
      for (const { context, outputs, sampler } of executor.tasks) {
        sampler.adapt();
        const refresh = (): void => {
          for (const out of outputs.streams.values()) {
            for (const route of out.routes) {
              if (!done.has(route)) route.refreshLoad(getLoad, busy);
              done.add(route);
            }
          }
        };
        try {
          calls.runSync(context, refresh);
        } catch {
          return;
        }
      }
    }
  }
}
