/** Counts slot events for Prometheus, using the names of Storm's SlotMetrics. */
import { counter, gauge, type MetricFamily } from "../../network/metrics/index.ts";
import type { KillReason, SlotState } from "./slot-state.ts";

export class SlotCounts {
  launched = 0;
  startTimedOut = 0;
  /** The number of workers that needed SIGKILL because they did not exit in time after SIGTERM. */
  forceKilled = 0;
  readonly killed = new Map<KillReason, number>();

  recordKill(reason: KillReason): void {
    this.killed.set(reason, (this.killed.get(reason) ?? 0) + 1);
  }

  /** `states` are the current states of the slots. */
  collectFamilies(states: readonly SlotState["name"][]): MetricFamily[] {
    return [
      gauge(
        "storm_supervisor_slots",
        "Number of slots, by state.",
        stateNames.map((state) => [{ state }, states.filter((each) => each === state).length] as const),
      ),
      counter("storm_supervisor_workers_launched_total", "Worker processes started.", this.launched),
      counter(
        "storm_supervisor_workers_killed_total",
        "Workers that exited, by reason. process-exit means that the process exited on its own.",
        reasons.map((reason) => [{ reason }, this.killed.get(reason) ?? 0] as const),
      ),
      counter(
        "storm_supervisor_worker_start_timed_out_total",
        "Workers that sent no heartbeat within supervisor.worker.start.timeout.secs.",
        this.startTimedOut,
      ),
      counter(
        "storm_supervisor_force_kill_total",
        "Workers that did not exit in time after SIGTERM.",
        this.forceKilled,
      ),
    ];
  }
}

const stateNames: readonly SlotState["name"][] = [
  "EMPTY",
  "WAITING_FOR_BLOB_LOCALIZATION",
  "WAITING_FOR_WORKER_START",
  "RUNNING",
  "KILL",
  "KILL_AND_RELAUNCH",
];
const reasons: readonly KillReason[] = ["assignment-changed", "blob-changed", "hb-timeout", "process-exit"];
