/**
 * Reads from a topology's conf whether its tuples are traced.
 * The keys are those that work on Apache Storm 3.2 with OpenTelemetry's Java agent.
 * Source of the variables and their defaults: OpenTelemetry's specification, "SDK environment variables".
 */
import type { Conf } from "../topology/index.ts";

export interface TracingConf {
  /** The share of new roots that are traced, from 0 to 1. */
  readonly share: number;
  /** The URL to which spans are exported. */
  readonly endpoint: string;
  readonly service: string;
}

const tracerClass = "org.apache.storm.opentelemetry.OpenTelemetryTupleTracer";

/** Returns null if tracing is off. */
export function readTracingConf(conf: Conf): TracingConf | null {
  if (conf["topology.tracing.tracer"] !== tracerClass) return null;
  const environment = (conf["topology.environment"] ?? {}) as Readonly<Record<string, string | number | undefined>>;
  const readVariable = (name: string, usual: unknown) => String(environment[`OTEL_${name}`] ?? usual);
  const sampler = readVariable("TRACES_SAMPLER", "always_on");
  const ratio = Number(readVariable("TRACES_SAMPLER_ARG", 1));
  const base = readVariable("EXPORTER_OTLP_ENDPOINT", "http://localhost:4318").replace(/\/$/, "");
  const share = sampler.endsWith("traceidratio") && ratio >= 0 && ratio <= 1 ? ratio : 1;
  return {
    share: sampler.endsWith("always_off") ? 0 : share,
    endpoint: readVariable("EXPORTER_OTLP_TRACES_ENDPOINT", `${base}/v1/traces`),
    service: readVariable("SERVICE_NAME", conf["topology.name"]),
  };
}
