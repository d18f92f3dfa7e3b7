/**
 * Counts call outcomes per function. Because clients choose the function names, only a limited number of names are
 * tracked, and the rest share one unnamed counter.
 */
import {
  counter,
  gauge,
  Histogram,
  histogram,
  type Labels,
  type MetricFamily,
  secondsBounds,
} from "../../network/metrics/index.ts";
import { drpcProbeFunction } from "../../platform/wire/thrift/index.ts";
import type { FailureType } from "./failures.ts";

export class CallCounts {
  readonly #functions = new Map<string, FunctionCounts>();
  readonly #others = new FunctionCounts({});

  getCounts(functionName: string): FunctionCounts {
    const known = this.#functions.get(functionName);
    if (known !== undefined) return known;
    if (functionName === drpcProbeFunction) return new FunctionCounts({ function: functionName });
    if (this.#functions.size >= functionsMax || functionName.length > nameLengthMax) return this.#others;
    const counts = new FunctionCounts({ function: functionName });
    this.#functions.set(functionName, counts);
    return counts;
  }

  /** Returns the counts as Prometheus metrics. `oldestMs` is how long each function's oldest queued call has waited. */
  toFamilies(oldestMs: ReadonlyMap<FunctionCounts, number> = new Map()): MetricFamily[] {
    const all = [...this.#functions.values(), ...(this.#others.executed > 0 ? [this.#others] : [])];
    const mapCounts = (number: (counts: FunctionCounts) => number) =>
      all.map((counts) => [counts.labels, number(counts)] as const);
    return [
      counter(
        "storm_drpc_execute_calls_total",
        "Calls received from clients.",
        mapCounts(({ executed }) => executed),
      ),
      counter(
        "storm_drpc_answered_calls_total",
        "Calls that returned a result.",
        mapCounts(({ succeeded }) => succeeded),
      ),
      counter(
        "storm_drpc_failed_calls_total",
        "Failed calls, by DRPCExecutionException type.",
        all.flatMap(({ labels, failed }) => [...failed].map(([type, count]) => [{ ...labels, type }, count] as const)),
      ),
      counter(
        "storm_drpc_withdrawn_calls_total",
        "Calls whose clients disconnected before the result arrived.",
        mapCounts(({ withdrawn }) => withdrawn),
      ),
      gauge(
        "storm_drpc_waiting_calls",
        "Calls that are waiting for a result.",
        mapCounts(({ waiting }) => waiting),
      ),
      gauge(
        "storm_drpc_unfetched_seconds",
        "How long the oldest call has been waiting for a topology.",
        [...oldestMs].map(([{ labels }, ms]) => [labels, ms / 1000] as const),
      ),
      histogram(
        "storm_drpc_answer_seconds",
        "Time from receiving a call to returning its result.",
        all.map(({ labels, responseSeconds }) => [labels, responseSeconds] as const),
      ),
    ];
  }
}

const functionsMax = 100;
const nameLengthMax = 200;

export class FunctionCounts {
  readonly labels: Labels;
  readonly failed = new Map<FailureType, number>();
  readonly responseSeconds = new Histogram(secondsBounds);
  executed = 0;
  succeeded = 0;
  withdrawn = 0;
  /** The number of pending calls. */
  waiting = 0;

  constructor(labels: Labels) {
    this.labels = labels;
  }

  recordCall(): void {
    this.executed++;
    this.waiting++;
  }

  recordResult(tookMs: number): void {
    this.waiting--;
    this.succeeded++;
    this.responseSeconds.observe(tookMs / 1000);
  }

  recordFailure(type: FailureType): void {
    this.waiting--;
    this.failed.set(type, (this.failed.get(type) ?? 0) + 1);
  }

  recordCancel(): void {
    this.waiting--;
    this.withdrawn++;
  }
}
