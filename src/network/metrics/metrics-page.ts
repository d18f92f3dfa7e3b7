/** Serves `/metrics` with a daemon's own metrics and the standard process metrics. */
import type { Runtime } from "../../runtime/index.ts";
import { counter, gauge, type MetricFamily } from "./families.ts";
import { formatPrometheus, prometheusContentType } from "./prometheus-text.ts";

export interface MetricsResponse {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

/**
 * Creates the `/metrics` handler at daemon startup. `own` is called per request; concurrent requests share one call.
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

/** Returns the process metrics that the system provides, named as in Prometheus's client libraries. */
function processFamilies({ clock, processes }: Runtime, started: Moment): MetricFamily[] {
  const cpuMs = processes.getCpuMs(processes.pid);
  const residentBytes = processes.getResidentBytes(processes.pid);
  return [
    gauge(
      "process_start_time_seconds",
      "Start time of the daemon, in seconds since the Unix epoch.",
      started.nowMs / 1000,
    ),
    gauge(
      "storm_lab_uptime_seconds",
      "Uptime of the daemon. Not affected by clock changes.",
      (clock.monotonicMs() - started.monotonicMs) / 1000,
    ),
    counter("process_cpu_seconds_total", "CPU time used by the daemon.", scaleIfKnown(cpuMs, 1000)),
    gauge("process_resident_memory_bytes", "Memory held.", scaleIfKnown(residentBytes, 1)),
  ];
}

function scaleIfKnown(value: number | null, divisor: number): number | [] {
  return value === null ? [] : value / divisor;
}
