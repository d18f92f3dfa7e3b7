/** Answers `/metrics` with a daemon's own numbers, and those that every process has. */
import type { Runtime } from "../../runtime/index.ts";
import { counter, gauge, type MetricFamily } from "./families.ts";
import { formatPrometheus, prometheusContentType } from "./prometheus-text.ts";

/** An HTTP answer. */
export interface MetricsResponse {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

/**
 * Call it when the daemon starts; the returned function answers requests.
 * `own` is read for each answer, but only once for requests that come at the same time.
 */
export function createMetricsPage(
  runtime: Runtime,
  own: () => readonly MetricFamily[] | Promise<readonly MetricFamily[]>,
): () => Promise<MetricsResponse> {
  const { clock } = runtime;
  const started = { nowMs: clock.nowMs(), monotonicMs: clock.monotonicMs() };
  const read = async (): Promise<MetricsResponse> => {
    const body = formatPrometheus([...(await own()), ...processFamilies(runtime, started)]);
    return { status: 200, contentType: prometheusContentType, body };
  };
  let inFlight: Promise<MetricsResponse> | null = null;
  return () => {
    inFlight ??= read().finally(() => {
      inFlight = null;
    });
    return inFlight;
  };
}

interface Moment {
  readonly nowMs: number;
  readonly monotonicMs: number;
}

/** The names are those of Prometheus's own client libraries. Numbers that the system does not provide are left out. */
function processFamilies({ clock, processes }: Runtime, started: Moment): MetricFamily[] {
  const cpuMs = processes.getCpuMs(processes.pid);
  const residentBytes = processes.getResidentBytes(processes.pid);
  return [
    gauge(
      "process_start_time_seconds",
      "The time when the daemon started, in seconds since 1970-01-01 UTC.",
      started.nowMs / 1000,
    ),
    gauge(
      "storm_lab_uptime_seconds",
      "How long the daemon has run. Changes of the clock do not affect it.",
      (clock.monotonicMs() - started.monotonicMs) / 1000,
    ),
    counter("process_cpu_seconds_total", "CPU time that the daemon has used.", scaleIfKnown(cpuMs, 1000)),
    gauge("process_resident_memory_bytes", "Memory held.", scaleIfKnown(residentBytes, 1)),
  ];
}

function scaleIfKnown(value: number | null, divisor: number): number | [] {
  return value === null ? [] : value / divisor;
}
