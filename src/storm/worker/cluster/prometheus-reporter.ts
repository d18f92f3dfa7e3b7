/**
 * Serves a worker's `/metrics`, as Storm's PrometheusStormReporter does. Metrics are computed only when they are
 * scraped.
 */

import { servePages } from "../../../network/http/index.ts";
import { createMetricsPage } from "../../../network/metrics/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { listenHost, type Runtime } from "../../../runtime/index.ts";
import { listHostNames, type StormConf } from "../../conf/index.ts";
import type { TaskCounters } from "../../executor/index.ts";
import type { Conf } from "../../topology/index.ts";
import { getLocalHostname, type WorkerSlot } from "./registration.ts";
import { buildTaskFamilies, type Measurements } from "./task-families.ts";

export interface ReporterOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly topologyConf: Conf;
  readonly slot: WorkerSlot;
  readonly counters: () => Promise<readonly TaskCounters[]>;
  readonly registered: () => Measurements["registered"];
}

const reporterClass = "org.apache.storm.metrics.prometheus.PrometheusStormReporter";
const reportersKey = "topology.metrics.reporters";
const offsetKey = "storm-lab.worker.metrics.port.offset";
const stormsOffset = 1000;
/** The minimum period over which latencies and capacity are computed. */
const recentMs = 10_000;

/** Returns null if no metrics are wanted, or the port is taken. The worker continues without them, as in Storm. */
export async function serveMetrics(options: ReporterOptions): Promise<AsyncDisposable | null> {
  const { runtime, conf, topologyConf, slot, counters, registered } = options;
  const address = getListenAddress(options);
  if (address === null) return null;
  const topology = String(topologyConf["topology.name"] ?? slot.topologyId);
  const worker = { topology, host: getLocalHostname(conf) ?? slot.node, port: `${slot.port}` };
  let older = { atMs: runtime.clock.monotonicMs(), tasks: [] as readonly TaskCounters[] };
  let newer = older;
  const page = createMetricsPage(runtime, async () => {
    const now = await counters();
    const atMs = runtime.clock.monotonicMs();
    if (atMs - newer.atMs >= recentMs) {
      older = newer;
      newer = { atMs, tasks: now };
    }
    return buildTaskFamilies({
      worker,
      now,
      before: older.tasks,
      elapsedMs: atMs - older.atMs,
      registered: registered(),
    });
  });
  try {
    const server = await servePages(
      runtime,
      { ...address, name: "The worker", names: listHostNames(conf) },
      { "/metrics": page },
    );
    runtime.log.info(`Serving the metrics for Prometheus on port ${address.port}`);
    return server;
  } catch (error) {
    runtime.log.warn(`Could not serve the metrics on port ${address.port}: ${getErrorMessage(error)}`);
    return null;
  }
}

/** Unlike in Storm, the default is the node's address, so that a loopback cluster is not exposed to the network. */
function getListenAddress({ conf, topologyConf, slot }: ReporterOptions) {
  const reporters = topologyConf[reportersKey];
  const reporter = (Array.isArray(reporters) ? (reporters as Conf[]) : []).find(
    (each) => each?.class === reporterClass,
  );
  const offset = Number(reporter === undefined ? conf.getNumber(offsetKey) : (reporter["port.offset"] ?? stormsOffset));
  if (reporter === undefined && offset === -1) return null;
  return {
    portKey: reporter === undefined ? offsetKey : reportersKey,
    host: typeof reporter?.host === "string" ? reporter.host : listenHost(getLocalHostname(conf) ?? "localhost"),
    port: Number(reporter?.port ?? slot.port + offset),
  };
}
