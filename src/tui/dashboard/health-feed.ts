/**
 * Gets the cluster's problems. The ui daemon's diagnosis is cheap, but it is unavailable when the cluster is down, and
 * it cannot log in to hosts. So while a daemon is failing, the dashboard diagnoses the cluster as `status` does.
 */
import type { Timers } from "../../runtime/index.ts";
import { type HealthReport, isDaemonFailure } from "../../storm/health/report.ts";
import { describeFailedRequest } from "./error-line.ts";
import type { ClusterModel } from "./model.ts";
import { startPolling } from "./polling.ts";

type HealthState = Pick<ClusterModel, "health" | "healthFailure" | "healthSource">;

export interface HealthFeedOptions {
  readonly timers: Timers;
  /** Asks the ui daemon. */
  readonly fetchShared: () => Promise<HealthReport>;
  /** Diagnoses the cluster from this machine. */
  readonly diagnose: () => Promise<HealthReport>;
  readonly patch: (change: Partial<HealthState>) => void;
}

/** The pause between the dashboard's own diagnoses, each of which queries every host. */
const diagnosisMs = 3000;
const uiFailed = "the ui daemon does not respond";

export class HealthFeed {
  readonly #options: HealthFeedOptions;
  readonly #poller;
  /** Identifies the failures that need a diagnosis from here. Empty while the ui daemon's is enough. */
  #failures = "";
  /** True if the model has a diagnosis of these failures from here. */
  #isDiagnosed = false;

  constructor(options: HealthFeedOptions) {
    this.#options = options;
    this.#poller = startPolling(options.timers, diagnosisMs, () => this.#diagnose());
  }

  /** Runs until `signal` is aborted. It does not wait for a diagnosis in progress, which an offline host delays. */
  run(signal: AbortSignal): void {
    void this.#poller.run(signal);
  }

  /** Repeats the diagnosis at once, if one is needed. */
  refresh(): void {
    this.#poller.now();
  }

  /** Asks the ui daemon. Never rejects. */
  async poll(): Promise<void> {
    const { fetchShared, patch } = this.#options;
    const health = await fetchShared().catch(() => null);
    const failures =
      health?.problems
        .filter(isDaemonFailure)
        .map(({ code, subject }) => JSON.stringify([code, subject]))
        .join() ?? uiFailed;
    if (failures !== this.#failures) {
      this.#failures = failures;
      this.#isDiagnosed = false;
      this.refresh();
    }
    if (this.#isDiagnosed) return;
    patch(health === null ? { healthSource: "none" } : { health, healthFailure: null, healthSource: "ui" });
  }

  async #diagnose(): Promise<void> {
    const failures = this.#failures;
    if (failures === "") return;
    const change = await this.#options.diagnose().then(
      (health): Partial<HealthState> => ({ health, healthFailure: null, healthSource: "own" }),
      (error: unknown) => (failures === uiFailed ? { healthFailure: describeFailedRequest(error) } : null),
    );
    if (change === null || failures !== this.#failures) return;
    this.#isDiagnosed = true;
    this.#options.patch(change);
  }
}
