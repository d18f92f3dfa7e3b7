/** Generates a commented storm.yaml for each node and for clients. This code is pure. */

import { clusterIdKey } from "../../src/network/rpc/index.ts";
import { writeJson } from "../../src/platform/base/index.ts";
import { basename } from "../../src/platform/base/paths.ts";
import {
  classroomTimeouts,
  findSchedulerFile,
  javaStartSecs,
  javaTuningKey,
  shortBlacklist,
} from "../../src/storm/conf/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";
import { toInternalLayout } from "./compute-layout.ts";
import { type ClusterLayout, getWorkerMetricsOffset, type Node } from "./layout.ts";
import { buildAuthConf, computeClusterId } from "./secret.ts";
import { getTraits } from "./target-traits.ts";

/** Returns the text for the daemons of a node. */
export function buildNodeStormYaml(layout: ClusterLayout, node: Node): string {
  const parts = [
    `# Storm settings for ${node.name} of the cluster ${layout.spec.name}. All other keys use Storm's defaults.`,
    formatZooKeeperSection(layout),
    formatAuthSection(layout),
    formatIdSection(layout),
    formatSeedsSection(layout),
    formatSection("The name by which other nodes reach this node, and the address it listens on.", {
      "storm.local.hostname": node.address,
      "nimbus.thrift.port": node.nimbusPort,
      "supervisor.thrift.port": node.supervisorPort,
    }),
    formatDrpcSection(layout),
    formatUiSection(layout, node),
    layout.spec.engine === "apache-storm" ? formatApacheFoldersSection(node) : formatMetricsSection(layout.spec, node),
    formatSection("Each port is a slot that can run one worker.", { "supervisor.slots.ports": node.slotPorts }),
    formatSection("Folders for this node's state, code and logs.", {
      "storm.local.dir": getLocalStateFolder(node.folder),
      "storm.log.dir": `${node.folder}/logs`,
    }),
    formatPaceSection(layout.spec),
    formatFailoverSection(layout.spec),
  ];
  return withOwn(parts, layout.spec, hasNimbus(layout, node));
}

export function hasNimbus({ daemons }: ClusterLayout, { name }: Node): boolean {
  return daemons.some(({ role, node }) => role === "nimbus" && node === name);
}

/** Returns the text for commands such as submit and list. */
export function buildClientStormYaml(layout: ClusterLayout): string {
  const parts = [
    `# For clients of the cluster ${layout.spec.name}: storm-lab list --config ${layout.clientYaml}`,
    formatZooKeeperSection(layout),
    formatAuthSection(layout),
    formatIdSection(layout),
    formatSeedsSection(layout),
    formatSection("The port of nimbus.", { "nimbus.thrift.port": layout.ports.nimbus }),
    formatHostNamesSection(layout),
    formatDrpcSection(layout),
  ];
  return withOwn(parts, layout.spec, false);
}

function formatZooKeeperSection({ spec, zooKeepers }: ClusterLayout): string {
  const port = zooKeepers[0]?.clientPort ?? 0;
  // Apache Storm has a list of hosts, and one port for all of them.
  const servers =
    spec.engine === "apache-storm"
      ? zooKeepers.filter(({ clientPort }) => clientPort === port).map(({ host }) => host)
      : zooKeepers.map(({ host, clientPort }) => `${host}:${clientPort}`);
  return formatSection("The cluster's memory.", {
    "storm.zookeeper.servers": servers,
    "storm.zookeeper.port": port,
    // Other clusters may use the same ZooKeeper.
    ...(spec.zookeeper.existing.length > 0 ? { "storm.zookeeper.root": getZooKeeperRoot(spec.name) } : {}),
  });
}

function formatAuthSection(layout: ClusterLayout): string {
  if (layout.secret === null) return "";
  return formatSection(
    "Keep this password secret: anyone who has it can change Storm's data in ZooKeeper.",
    buildAuthConf(layout),
  );
}

function formatIdSection({ secret }: ClusterLayout): string {
  if (secret === null) return "";
  return formatSection("Commands check this id so that they never connect to another cluster on the same ports.", {
    [clusterIdKey]: computeClusterId(secret),
  });
}

/** Returns the root znode of a cluster that uses an external ZooKeeper. */
export function getZooKeeperRoot(name: string): string {
  return `/storm-${name}`;
}

function formatMetricsSection(spec: ClusterSpec, { nimbusMetricsPort, supervisorMetricsPort }: Node): string {
  return formatSection("The port on which Prometheus scrapes /metrics, or -1 to disable it.", {
    "storm-lab.nimbus.metrics.port": nimbusMetricsPort,
    "storm-lab.supervisor.metrics.port": supervisorMetricsPort ?? -1,
    "storm-lab.worker.metrics.port.offset": getWorkerMetricsOffset(spec),
  });
}

function formatApacheFoldersSection({ folder }: Node): string {
  return formatSection(
    "How workers write their logs, and where nimbus keeps metrics. Storm would keep them in its own folder.",
    {
      "storm.log4j2.conf.dir": getLogFolder(folder),
      "storm.metricstore.rocksdb.location": `${getLocalStateFolder(folder)}/storm_rocks`,
    },
  );
}

/** Returns the local state folder inside a node's `folder`. */
export function getLocalStateFolder(folder: string): string {
  return `${folder}/storm-local`;
}

/** Returns the log folder inside a node's `folder`. */
export function getLogFolder(folder: string): string {
  return `${folder}/conf/log4j2`;
}

function formatSeedsSection(layout: ClusterLayout): string {
  const nimbuses = layout.nodes.slice(0, layout.spec.nimbus.count).map(({ address }) => address);
  return formatSection("The hosts that clients contact to find the leader nimbus.", {
    "nimbus.seeds": [...new Set(nimbuses)],
  });
}

/**
 * Formats the section that maps each nimbus's internal host name to an address that this machine can reach. Clients
 * need it because nimbus reports the leader by its internal name.
 */
function formatHostNamesSection(layout: ClusterLayout): string {
  const within = toInternalLayout(layout).nodes.slice(0, layout.spec.nimbus.count);
  const known = within.map((inner, index) => {
    const { address, nimbusPort } = layout.nodes[index] ?? inner;
    return [inner.address, nimbusPort === inner.nimbusPort ? address : `${address}:${nimbusPort}`] as const;
  });
  if (known.every(([name, address]) => name === address)) return "";
  const hosts = Object.fromEntries(known);
  return formatSection("The addresses of nimbuses whose names this machine cannot resolve.", {
    "storm-lab.client.hosts": hosts,
  });
}

function formatDrpcSection({ spec, nodes, ports }: ClusterLayout): string {
  if (spec.drpc.count === 0) return "";
  return formatSection("The DRPC servers, and their ports: for clients, for topologies, and for calls over HTTP.", {
    "drpc.servers": [...new Set(nodes.slice(0, spec.drpc.count).map(({ address }) => address))],
    "drpc.port": ports.drpc,
    "drpc.invocations.port": ports.drpcInvocations,
    "drpc.http.port": ports.drpcHttp,
  });
}

function formatUiSection({ spec, nodes, ports, folder }: ClusterLayout, node: Node): string {
  if (!nodes.slice(0, spec.ui.count).some(({ name }) => name === node.name)) {
    if (getTraits(spec).sharesMachine) return "";
    return formatSection("The supervisor serves the logs in this folder to the UI.", {
      "storm-lab.logviewer.cluster.dir": folder,
    });
  }
  return formatSection("The ports of the UI with its REST API, and of the log viewer.", {
    "ui.host": node.address,
    "ui.port": ports.ui,
    "logviewer.port": ports.logviewer,
    "storm-lab.logviewer.cluster.dir": folder,
  });
}

const classroomTimings = { ...classroomTimeouts, ...shortBlacklist };

/** The daemons do little work, so the optimizing JIT compiler and the parallel collector cost more than they save. */
const quickStart = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1";

/**
 * Longer timeouts for Java processes. Starting many at once can take a minute, so short timeouts would restart them
 * endlessly.
 */
const javaTimings: Readonly<Record<string, unknown>> = {
  ...classroomTimings,
  "storm.zookeeper.session.timeout": 10_000,
  // A supervisor needs 20 s to start a killed worker again on a busy machine.
  // Nimbus must not move the worker meanwhile.
  "nimbus.task.timeout.secs": 30,
  "nimbus.task.launch.secs": javaStartSecs,
  "supervisor.worker.timeout.secs": 20,
  "supervisor.worker.start.timeout.secs": javaStartSecs,
  "nimbus.childopts": `-Xmx1024m ${quickStart}`,
  "supervisor.childopts": `-Xmx256m ${quickStart}`,
  "topology.worker.logwriter.childopts": `-Xmx64m ${quickStart}`,
  // How often an idle bolt polls before it sleeps. With Storm's default of 1,000, a slow stream uses a whole core.
  "topology.bolt.wait.progressive.level2.count": 100,
};

function formatPaceSection({ pace: chosen, engine }: ClusterSpec): string {
  const stormPace = "pace: storm. All timeouts are Storm's defaults.";
  if (chosen === "storm" && engine === "apache-storm") return `# ${stormPace}`;
  return chosen === "storm"
    ? formatSection(`${stormPace} Java workers poll, as in Storm.`, { [javaTuningKey]: false })
    : formatSection(
        "pace: classroom. The timeouts are shorter than Storm's: dead processes are replaced within seconds.",
        engine === "apache-storm" ? javaTimings : { ...classroomTimings, "storm-lab.executor.hang.secs": 60 },
      );
}

/**
 * Configures code replication. Apache's nimbus can become leader only if it has the code of all topologies. By default,
 * a submission does not wait for replication, and a failed copy is retried only after two minutes. Source:
 * LeaderListenerCallback and LocalFsBlobStore, 2.6 to 2.8.
 */
function formatFailoverSection({ engine, nimbus: { count } }: ClusterSpec): string {
  if (engine !== "apache-storm" || count === 1) return "";
  return formatSection(
    "A submit waits until most nimbuses have the code, because a nimbus cannot take over without it.",
    {
      "topology.min.replication.count": Math.floor(count / 2) + 1,
      "topology.max.replication.wait.time.sec": 20,
      "nimbus.code.sync.freq.secs": 5,
    },
  );
}

/** Adds the settings from cluster.yaml. Each replaces the generated line, because YAML forbids duplicate keys. */
function withOwn(parts: readonly string[], spec: ClusterSpec, isForNimbus: boolean): string {
  const { "storm.scheduler": named, ...others } = spec.storm;
  // Only nimbus gets the scheduler setting, so that changing it does not restart the supervisors.
  const file = findSchedulerFile(spec.storm);
  const scheduler = { "storm.scheduler": file === null ? named : `./${basename(file)}` };
  const storm = isForNimbus && named !== undefined ? { ...others, ...scheduler } : others;
  const rest = parts.map((part) => {
    const lines = part.split("\n");
    const left = lines.filter((line) => !Object.hasOwn(storm, line.slice(0, line.indexOf(": "))));
    // Drop a section if only its comment is left.
    return left.length === 1 && lines.length > 1 ? "" : left.join("\n");
  });
  const own = Object.keys(storm).length === 0 ? "" : formatSection("From cluster.yaml.", storm);
  return `${[...rest, own].filter((part) => part !== "").join("\n\n")}\n`;
}

function formatSection(comment: string, keys: Readonly<Record<string, unknown>>): string {
  return [`# ${comment}`, ...Object.entries(keys).map(([key, value]) => `${key}: ${writeJson(value)}`)].join("\n");
}
