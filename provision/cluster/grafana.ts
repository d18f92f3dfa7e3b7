/**
 * Generates two Grafana dashboards. Where Apache Storm 3.2 has an equivalent metric, queries use both its name and
 * storm-lab's, so the dashboards work with either. Format: Grafana's dashboard JSON model, schema version 39. This code
 * is pure.
 */
import { writeJson } from "../../src/platform/base/index.ts";

/** A dashboard panel. If several of its queries return the same series, the first query wins. */
type Panel = readonly [title: string, unit: string, legend: string, ...queries: string[]];

const datasource = { type: "prometheus", uid: "$datasource" };
const chosen = '{topology="$topology"}';
/** Excludes system components and streams, which Apache's workers also report. */
const own = 'component!~"__.*",stream!~"__.*"';
const chosenOwn = `{topology="$topology",${own}}`;

const buildRateQuery = (by: string, series: string) => `sum by (${by}) (rate(${series}[$__rate_interval]))`;

function createCountPanel(title: string, storms: string, ours: string): Panel {
  const queries = [`storm_${storms}_count_total${chosenOwn}`, `storm_topology_${ours}_total${chosen}`];
  return [title, "ops", "{{component}}", ...queries.map((series) => buildRateQuery("component", series))];
}

function createLatencyPanel(title: string, name: string): Panel {
  const storms = `avg by (component) (storm_${name}_latency${chosenOwn})`;
  return [
    title,
    "ms",
    "{{component}}",
    storms,
    `1000 * avg by (component) (storm_topology_${name}_latency_seconds${chosen})`,
  ];
}

function createTopologyPanel(title: string, storms: string, ours: string): Panel {
  const queries = [`storm_${storms}_count_total{${own}}`, `storm_topology_${ours}_total`];
  return [title, "ops", "{{topology}}", ...queries.map((series) => buildRateQuery("topology", series))];
}

/**
 * Creates the panel for failed tuples. Only spouts are counted, because bolts report the same failures again. Spouts
 * are recognized by their complete latency metric, which bolts lack.
 */
function createFailedTreesPanel(): Panel {
  const buildSpoutQuery = (series: string, latencies: string) =>
    `sum by (topology) (rate(${series}[$__rate_interval]) and on (topology, component) ${latencies})`;
  return [
    "Failed",
    "ops",
    "{{topology}}",
    buildSpoutQuery(`storm_fail_count_total{${own}}`, "storm_complete_latency"),
    buildSpoutQuery("storm_topology_failed_total", "storm_topology_complete_latency_seconds"),
  ];
}

const topologyPanels: readonly Panel[] = [
  createCountPanel("Emitted", "emit", "emitted"),
  createCountPanel("Executed", "execute", "executed"),
  createCountPanel("Acked", "ack", "acked"),
  createCountPanel("Failed", "fail", "failed"),
  createLatencyPanel("Complete latency", "complete"),
  [
    "Capacity",
    "percentunit",
    "{{component}}",
    `max by (component) (storm_capacity${chosenOwn})`,
    `max by (component) (storm_topology_capacity${chosen})`,
  ],
  createLatencyPanel("Execute latency", "execute"),
  createLatencyPanel("Process latency", "process"),
  [
    "Executed by task",
    "ops",
    "{{component}} {{task}}",
    buildRateQuery("component, task", `storm_execute_count_total${chosenOwn}`),
  ],
  [
    "Transferred by worker",
    "ops",
    "{{host}}:{{port}}",
    buildRateQuery("host, port", `storm_transfer_count_total${chosenOwn}`),
  ],
];

/** Apache's nimbus sends the metrics `summary_cluster_…` through a Pushgateway. */
const clusterPanels: readonly Panel[] = [
  ["Supervisors", "short", "supervisors", "max(storm_cluster_supervisors)", "max(summary_cluster_num_supervisors)"],
  ["Topologies", "short", "topologies", "sum(storm_cluster_topologies)", "max(summary_cluster_num_topologies)"],
  [
    "Used slots",
    "percentunit",
    "used",
    'sum(storm_cluster_slots{state="used"}) / sum(storm_cluster_slots)',
    "max(summary_cluster_num_total_used_workers) / max(summary_cluster_num_total_workers)",
  ],
  ["Leading nimbuses", "short", "leaders", "sum(storm_nimbus_leader)", "max(summary_cluster_num_nimbus_leaders)"],
  createTopologyPanel("Executed", "execute", "executed"),
  createFailedTreesPanel(),
  [
    "Highest capacity",
    "percentunit",
    "{{topology}}",
    `max by (topology) (storm_capacity{${own}})`,
    "max by (topology) (storm_topology_capacity)",
  ],
  ["Nodes in ZooKeeper", "short", "{{instance}}", "znode_count"],
  ["CPU", "percentunit", "{{job}} {{instance}}", buildRateQuery("job, instance", "process_cpu_seconds_total")],
  ["Memory", "bytes", "{{job}} {{instance}}", "process_resident_memory_bytes"],
];

/** Returns each dashboard's JSON by file name. */
export function buildGrafanaDashboards(): Record<string, string> {
  const names = 'label_values({__name__=~"storm_emit_count_total|storm_topology_emitted_total"}, topology)';
  const topology = { name: "topology", type: "query", datasource, query: names, refresh: 2, sort: 1 };
  return {
    "storm-cluster.json": buildDashboard("cluster", clusterPanels, []),
    "storm-topology.json": buildDashboard("topology", topologyPanels, [topology]),
  };
}

function buildDashboard(of: string, panels: readonly Panel[], variables: readonly object[]): string {
  const model = {
    uid: `storm-lab-${of}`,
    title: `Storm ${of}`,
    tags: ["storm"],
    schemaVersion: 39,
    refresh: "5s",
    time: { from: "now-15m", to: "now" },
    templating: { list: [{ name: "datasource", type: "datasource", query: "prometheus" }, ...variables] },
    panels: panels.map(([title, unit, legendFormat, ...queries], index) => ({
      id: index + 1,
      type: "timeseries",
      title,
      datasource,
      gridPos: { x: (index % 2) * 12, y: Math.floor(index / 2) * 8, w: 12, h: 8 },
      fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
      targets: [{ refId: "A", datasource, expr: queries.join(" or "), legendFormat }],
    })),
  };
  return `${writeJson(model, 2)}\n`;
}
