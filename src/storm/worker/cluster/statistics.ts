/** Writes the counters of this worker's executors to ZooKeeper every `executor.metrics.frequency.secs`. */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { type Runtime, Scope } from "../../../runtime/index.ts";
import type { ClusterState } from "../../cluster-state/index.ts";
import type { StormConf } from "../../conf/index.ts";
import type { ExecutorRange, TaskCounters } from "../../executor/index.ts";
import type { ThreadInfo } from "../threads/messages.ts";
import { buildExecutorStats, type Snapshot, toSnapshot, type Window } from "./executor-stats.ts";
import { FailingSpouts } from "./failing-spouts.ts";
import type { WorkerSlot } from "./registration.ts";
import { SnapshotWindows, windowsSecs } from "./snapshot-windows.ts";
import { WeightedTimes } from "./weighted-times.ts";

export interface StatisticsOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly state: ClusterState;
  readonly slot: WorkerSlot;
  readonly executors: readonly ExecutorRange[];
  /** `topology.stats.sample.rate`. */
  readonly rate: number;
  readonly counters: () => readonly TaskCounters[];
  readonly threads: () => readonly ThreadInfo[];
  /** The cores that the node has for this worker. */
  readonly cores: number;
  /** Refreshes the counters of the additional threads, or returns null if there are none. Never rejects. */
  readonly gather: () => Promise<void> | null;
  /** Called after each write; never rejects. */
  readonly written: () => Promise<void>;
}

export class Statistics {
  readonly #options: StatisticsOptions;
  readonly #windows: SnapshotWindows<Snapshot>;
  readonly #times = new WeightedTimes();
  readonly #failing = new FailingSpouts();
  readonly #startMs: number;
  readonly #scope: Scope;
  #isWriting = false;

  constructor(options: StatisticsOptions) {
    const { runtime, conf } = options;
    this.#options = options;
    this.#startMs = runtime.clock.monotonicMs();
    this.#windows = new SnapshotWindows({ startMs: this.#startMs, buckets: conf.getNumber("num.stat.buckets") });
    const everyMs = conf.getNumber("executor.metrics.frequency.secs") * 1000;
    this.#scope = new Scope(runtime);
    this.#scope.every(everyMs, () => this.#writeUnlessBusy());
    const { periodMs } = this.#windows;
    if (everyMs > periodMs) this.#scope.every(periodMs, () => this.#takeSnapshot());
    this.#scope.spawn(() => this.#writeUnlessBusy());
  }

  /** Deletes the worker's statistics on a graceful shutdown. */
  async stop(): Promise<void> {
    await this.#scope.close();
    const { state, slot, runtime } = this.#options;
    await state.removeWorkerHeartbeat(slot.topologyId, slot.node, slot.port).catch((error: unknown) => {
      runtime.log.debug(`Could not remove the worker's heartbeat: ${getErrorMessage(error)}`);
    });
  }

  async #writeUnlessBusy(): Promise<void> {
    if (this.#isWriting) return;
    this.#isWriting = true;
    await this.#write().catch((error: unknown) => {
      this.#options.runtime.log.error(
        `Worker failed to write heartbeats to ZK or Pacemaker...will retry: ${getErrorMessage(error)}`,
      );
    });
    this.#isWriting = false;
  }

  async #write(): Promise<void> {
    const { runtime, state, slot, executors, rate, written } = this.#options;
    const gathered = this.#options.gather();
    if (gathered !== null) await gathered;
    const now = this.#takeSnapshot();
    await written();
    const windows: Window[] = [
      ...windowsSecs.map((secs): Window => [String(secs), this.#windows.getBaseline(secs)]),
      [":all-time", null],
    ];
    const threads = this.#options.threads();
    const findThread = (taskId: number) => {
      // Ackers run in the main thread.
      const number = Math.max(
        0,
        threads.findIndex(({ tasks }) => tasks.includes(taskId)),
      );
      return { number, busy_percent: Math.round(100 * (threads[number]?.busy ?? 0)), cores: this.#options.cores };
    };
    const stats = buildExecutorStats({ executors, now, windows, rate, findThread: findThread });
    await state.setWorkerHeartbeat(slot.topologyId, slot.node, slot.port, {
      storm_id: slot.topologyId,
      executor_stats: this.#failing.mark(stats, runtime.clock.monotonicMs()),
      time_secs: Math.floor(runtime.clock.nowMs() / 1000),
      uptime_secs: Math.floor((runtime.clock.monotonicMs() - this.#startMs) / 1000),
    });
  }

  #takeSnapshot(): Snapshot {
    const snapshot = toSnapshot(this.#times.apply(this.#options.counters()));
    this.#windows.record(this.#options.runtime.clock.monotonicMs(), snapshot);
    return snapshot;
  }
}
