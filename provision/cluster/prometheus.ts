/** Writes what Prometheus and Grafana need to watch a cluster. This code is pure. */
import { writeJson } from "../../src/base/index.ts";
import type { WantedFile } from "../machine/wanted-file.ts";
import { metricsPortOf } from "../zookeeper-ensemble/layout.ts";
import { grafanaDashboards } from "./grafana.ts";
import { type ClusterLayout, nodesWith, prometheusYamlOf, type Role, workerMetricsOffset } from "./layout.ts";

/** Storm's PrometheusStormReporter adds this to the port of a slot. */
const stormsOffset = 1000;

/** `folder`: the cluster's folder on the machine that controls it. There are no files unless cluster.yaml asks for them. */
export function monitoringFiles(layout: ClusterLayout, folder: string): WantedFile[] {
  if (layout.spec.prometheus === undefined) return [];
  const dashboards = Object.entries(grafanaDashboards()).map(([name, text]) => ({
    path: `${folder}/conf/${name}`,
    text,
  }));
  return [{ path: prometheusYamlOf(folder), text: prometheusYaml(layout) }, ...dashboards];
}

function prometheusYaml(layout: ClusterLayout): string {
  const { spec, ensemble, ports } = layout;
  const at = (host: string, port: number | null) => (port === null ? [] : [`${host}:${port}`]);
  // Apache's daemons serve no metrics.
  const ours = (role: Role) => (spec.engine === "storm-lab" ? nodesWith(layout, role) : []);
  const asked = Number(spec.storm["storm-lab.worker.metrics.port.offset"] ?? workerMetricsOffset(spec));
  const offset = asked === -1 ? stormsOffset : asked;
  const targets = {
    zookeeper: ensemble.seats.flatMap((seat) => at(seat.host, metricsPortOf(ensemble, seat))),
    nimbus: ours("nimbus").flatMap(({ address, nimbusMetricsPort }) => at(address, nimbusMetricsPort)),
    supervisor: ours("supervisor").flatMap(({ address, supervisorMetricsPort }) => at(address, supervisorMetricsPort)),
    worker: nodesWith(layout, "supervisor").flatMap(({ address, slotPorts }) =>
      slotPorts.flatMap((port) => at(address, port + offset)),
    ),
    drpc: nodesWith(layout, "drpc").flatMap(({ address }) => at(address, ports.drpcHttp)),
    ui: nodesWith(layout, "ui").flatMap(({ address }) => at(address, ports.ui)),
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
