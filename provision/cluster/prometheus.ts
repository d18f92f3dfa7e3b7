/** Generates the Prometheus and Grafana configuration for monitoring a cluster. This code is pure. */
import { writeJson } from "../../src/platform/base/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import { getMetricsPort } from "../zookeeper-ensemble/layout.ts";
import { buildGrafanaDashboards } from "./grafana.ts";
import {
  type ClusterLayout,
  getPrometheusYamlPath,
  getWorkerMetricsOffset,
  listEndpoints,
  listNodesWithRole,
  type Role,
} from "./layout.ts";

/** The offset from a worker's slot port to its metrics port in Storm's PrometheusStormReporter. */
const stormsOffset = 1000;

/** Returns the monitoring files for the controlling machine's `folder`, or none unless cluster.yaml enables them. */
export function buildMonitoringFiles(layout: ClusterLayout, folder: string): DesiredFile[] {
  if (layout.spec.prometheus === undefined) return [];
  const dashboards = Object.entries(buildGrafanaDashboards()).map(([name, text]) => ({
    path: `${folder}/conf/${name}`,
    text,
  }));
  return [{ path: getPrometheusYamlPath(folder), text: buildPrometheusYaml(layout) }, ...dashboards];
}

function buildPrometheusYaml(layout: ClusterLayout): string {
  const { spec, ensemble } = layout;
  const toTargets = (host: string, port: number | null) => (port === null ? [] : [`${host}:${port}`]);
  // Apache's daemons serve no metrics.
  const listOwnEngineNodes = (role: Role) => (spec.engine === "storm-lab" ? listNodesWithRole(layout, role) : []);
  const configured = Number(spec.storm["storm-lab.worker.metrics.port.offset"] ?? getWorkerMetricsOffset(spec));
  const offset = configured === -1 ? stormsOffset : configured;
  const targets = {
    zookeeper: ensemble.servers.flatMap((server) => toTargets(server.host, getMetricsPort(ensemble, server))),
    nimbus: listOwnEngineNodes("nimbus").flatMap(({ address, nimbusMetricsPort }) =>
      toTargets(address, nimbusMetricsPort),
    ),
    supervisor: listOwnEngineNodes("supervisor").flatMap(({ address, supervisorMetricsPort }) =>
      toTargets(address, supervisorMetricsPort),
    ),
    worker: listNodesWithRole(layout, "supervisor").flatMap(({ address, slotPorts }) =>
      slotPorts.flatMap((port) => toTargets(address, port + offset)),
    ),
    drpc: listEndpoints(layout, "drpcHttp").flatMap(({ host, port }) => toTargets(host, port)),
    ui: listEndpoints(layout, "ui").flatMap(({ host, port }) => toTargets(host, port)),
  };
  const jobs = Object.entries(targets)
    .filter(([, all]) => all.length > 0)
    .map(([job, all]) => `  - job_name: ${job}\n    static_configs:\n      - targets: ${writeJson(all)}\n`);
  return `# Prometheus reads the metrics of the cluster ${spec.name} here. A slot without a worker shows as a target that is down.
global:
  scrape_interval: 5s
scrape_configs:
${jobs.join("")}`;
}
