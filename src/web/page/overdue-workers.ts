/** Finds the workers whose statistics no longer change, such as one that cannot reach ZooKeeper. This code is pure. */
import type { UiAddress, UiTopology } from "../../storm/client/index.ts";

export interface OverdueWorker extends UiAddress {
  /** When its statistics were first seen as they are now. */
  readonly sinceMs: number;
}

/** Storm's default for `executor.metrics.frequency.secs`. */
const reportSecsDefault = 60;
const missedReportsMax = 2;
/** The time that a report may take to reach the page. */
const delayMs = 5000;

export class OverdueWorkers {
  /** The key is a worker's address and uptime, so each report has its own. */
  #seenMs = new Map<string, number>();

  /** Records the page as it was at `nowMs`. A worker without statistics has an uptime of 0, and is not overdue. */
  find({ workers, configuration }: Pick<UiTopology, "workers" | "configuration">, nowMs: number): OverdueWorker[] {
    const reportSecs = Number(configuration["executor.metrics.frequency.secs"] ?? reportSecsDefault);
    // Apache's nimbus reads the reports only this often.
    const periodMs = Math.max(reportSecs, Number(configuration["nimbus.monitor.freq.secs"] ?? 0)) * 1000;
    const reports = workers
      .filter(({ uptimeSeconds }) => uptimeSeconds > 0)
      .map(({ host, port, uptimeSeconds }) => {
        const key = `${host}:${port} ${uptimeSeconds}`;
        return { key, host, port, sinceMs: this.#seenMs.get(key) ?? nowMs };
      });
    this.#seenMs = new Map(reports.map(({ key, sinceMs }) => [key, sinceMs]));
    return reports.filter(({ sinceMs }) => nowMs - sinceMs > missedReportsMax * periodMs + delayMs);
  }
}
