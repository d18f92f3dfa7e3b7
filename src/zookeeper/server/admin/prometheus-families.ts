/**
 * Gives the values of `mntr` to Prometheus like Apache ZooKeeper: the same names without `zk_`, gauges, counters
 * without `_total`, and summaries, here without quantiles. Texts such as the version are omitted. A server in an
 * election has no gauges. Source: PrometheusMetricsProvider, ServerMetrics, ZooKeeperServer.registerMetrics and its
 * subclasses', 3.8.
 */
import { counter, gauge, type MetricFamily, summary } from "../../../network/metrics/index.ts";
import type { ZooKeeperServer } from "../server.ts";
import { collectMeasurements } from "./monitor-values.ts";
import { isServing } from "./server-report.ts";

/** The metrics that ZooKeeper's ServerMetrics defines as counters. */
const counters: ReadonlySet<string> = new Set([
  "bytes_received_count",
  "commit_count",
  "connection_rejected",
  "connection_request_count",
  "connection_revalidate_count",
  "learner_commit_received_count",
  "learner_proposal_received_count",
  "proposal_count",
  "response_bytes",
  "sessionless_connections_expired",
  "stale_sessions_expired",
]);

export async function collectPrometheusFamilies(server: ZooKeeperServer): Promise<MetricFamily[]> {
  const serving = isServing(server);
  return (await collectMeasurements(server)).flatMap(([name, value]): MetricFamily[] => {
    if (typeof value === "object") return [summary(name, name, value)];
    const number = Number(value);
    if (Number.isNaN(number)) return [];
    if (counters.has(name)) return [counter(name, name, number)];
    return serving ? [gauge(name, name, number)] : [];
  });
}
