/**
 * The layout of the tutorial's ensemble on one machine: its folders and ports, and each server's zoo.cfg.
 * This code is pure.
 *
 *   zk-cluster/8001/{conf/zoo.cfg, bin/zkServer.sh, logs/}   zk-data/8001/{data/myid, log/}   and so for 8002, 8003 …
 */
import { listenHost } from "../../src/runtime/index.ts";

export interface EnsembleLayout {
  readonly dir: string;
  readonly tickTimeMs: number;
  /** Server N serves metrics on this port plus N. Null means that no server does. */
  readonly metricsBase: number | null;
  /** The home folder of Apache ZooKeeper, when the servers run it. Null means that they run storm-lab. */
  readonly apacheHome: string | null;
  readonly servers: readonly EnsembleServer[];
  /** The `user:hash` of ZooKeeper's superuser, or null if there is none. */
  readonly superDigest: string | null;
}

/** One server, with its files and ports. */
export interface EnsembleServer {
  /** The server's id, as in its myid. */
  readonly id: number;
  /** The host by which the other servers and clients reach it. */
  readonly host: string;
  readonly clientPort: number;
  readonly quorumPort: number;
  readonly electionPort: number;
  /** The folder `zk-cluster/800N`, as an absolute path like all paths here. */
  readonly home: string;
  readonly configFile: string;
  readonly scriptFile: string;
  readonly outputFile: string;
  readonly dataDir: string;
  readonly dataLogDir: string;
  /** ZooKeeper's own zkServer.sh uses the same path. */
  readonly pidFile: string;
}

/** The maximum number of servers, because folder names and ports have only one digit for the server's number. */
export const serversMax = 9;
export const clusterFolder = "zk-cluster";

const tutorialPorts = { client: 2180, quorum: 8000, election: 9000 } as const;
/**
 * The ports when each server has a machine. Source: ZooKeeper Administrator's Guide, "Clustered (Multi-Server) Setup".
 */
const machinePorts = { clientPort: 2181, quorumPort: 2888, electionPort: 3888 } as const;
const portsPerBlock = 10;

export interface EnsembleOptions {
  /**
   * With a base P, clients use the ports from P+1, the quorum those from P+11, and the election those from P+21. Null
   * means the tutorial's ports.
   */
  readonly portBase: number | null;
  readonly tickTimeMs: number;
  /** See `EnsembleLayout.metricsBase`. Default: null. */
  readonly metricsBase?: number | null;
  /** See `EnsembleLayout.apacheHome`. Default: null. */
  readonly apacheHome?: string | null;
  /** The host of each server. Default: all servers run on this machine. */
  readonly hosts?: readonly string[];
  /**
   * True means that all servers have the same client port, as Apache Storm requires. Each server then needs its own
   * host.
   */
  readonly isOnePort?: boolean;
}

export function layoutEnsemble(dir: string, count: number, options: EnsembleOptions): EnsembleLayout {
  const { portBase, tickTimeMs, metricsBase = null, apacheHome = null, hosts = [], isOnePort = false } = options;
  const base =
    portBase === null
      ? tutorialPorts
      : { client: portBase, quorum: portBase + portsPerBlock, election: portBase + 2 * portsPerBlock };
  const servers = Array.from({ length: count }, (_, index) => {
    const id = index + 1;
    const ports = { clientPort: base.client + id, quorumPort: base.quorum + id, electionPort: base.election + id };
    const host = hosts[index];
    const own = host !== undefined && portBase === null ? machinePorts : ports;
    const clientPort = isOnePort ? base.client + 1 : own.clientPort;
    return { ...getServerPaths(dir, id), host: host ?? "127.0.0.1", ...own, clientPort };
  });
  return { dir, tickTimeMs, metricsBase, apacheHome, servers, superDigest: null };
}

/** Returns the server's metrics port, or null if metrics are disabled. */
export function getMetricsPort({ metricsBase }: EnsembleLayout, { id }: EnsembleServer): number | null {
  return metricsBase === null ? null : metricsBase + id;
}

export function getServerPaths(
  dir: string,
  id: number,
): Omit<EnsembleServer, "host" | "clientPort" | "quorumPort" | "electionPort"> {
  const name = String(8000 + id);
  const home = `${dir}/${clusterFolder}/${name}`;
  const data = `${dir}/zk-data/${name}`;
  return {
    id,
    home,
    configFile: `${home}/conf/zoo.cfg`,
    scriptFile: `${home}/bin/zkServer.sh`,
    outputFile: `${home}/logs/zookeeper.out`,
    dataDir: `${data}/data`,
    dataLogDir: `${data}/log`,
    pidFile: `${data}/data/zookeeper_server.pid`,
  };
}

/** Returns the id of the server with this folder. Null means that the folder belongs to no server. */
export function parseServerId(name: string): number | null {
  return /^800[1-9]$/.test(name) ? Number(name.slice(-1)) : null;
}

export function connectString(servers: readonly EnsembleServer[]): string {
  return servers.map(({ host, clientPort }) => `${host}:${clientPort}`).join(",");
}

/** Returns the tutorial's text, followed by further settings for a classroom, each with its reason. */
export function formatZooConfig(layout: EnsembleLayout, server: EnsembleServer): string {
  const servers = layout.servers.map(
    ({ id, host, quorumPort, electionPort }) => `server.${id}=${host}:${quorumPort}:${electionPort}`,
  );
  const metricsPort = getMetricsPort(layout, server);
  return `# Server ${server.id} of ${layout.servers.length}.
# The length of one tick in milliseconds.
tickTime=${layout.tickTimeMs}
# Ticks that a follower may take to connect to the leader and catch up with it.
initLimit=10
# Ticks between a request and its acknowledgement.
syncLimit=5
# Snapshots and myid.
dataDir=${server.dataDir}
# The transaction log.
dataLogDir=${server.dataLogDir}
# The port for clients.
clientPort=${server.clientPort}
${formatAddressLines(server)}# Every server: its number, its address, the port for followers, the port for electing a leader.
${servers.join("\n")}

${formatSessionConfig(layout)}# Allow all four-letter words: tools use srvr, mntr, cons and others. The default is only srvr.
4lw.commands.whitelist=*
# Allow TTL nodes. The default is to refuse them.
extendedTypesEnabled=true
# Allow any number of connections from one address. The default is 60, too few for many clients on one machine.
maxClientCnxns=0
# No HTTP port for administration. The default, 8080, is the port of Storm's UI.
admin.enableServer=false
# Each hour, delete what is older than the third newest snapshot. The default is to keep everything, until the disk is full.
autopurge.purgeInterval=1
autopurge.snapRetainCount=3
# Take a snapshot after about 16 MB of log, since only a log before a snapshot can be deleted. The default is 4 GB.
snapSizeLimitInKb=16384
${formatSyncConfig(layout)}${formatSuperDigest(layout)}${metricsPort === null ? "" : formatMetricsConfig(server.host, metricsPort)}`;
}

/**
 * Restricts the listen address. By default ZooKeeper accepts anyone, and write access to /storm allows running code.
 */
function formatAddressLines({ host }: EnsembleServer): string {
  return listenHost(host) === null ? "" : `# Only clients on this machine can connect.\nclientPortAddress=${host}\n`;
}

/**
 * Machines that are reverted to a snapshot use their zxids again for other transactions. A leader compares only zxids,
 * so it would leave the other servers with different data. Apache ZooKeeper has the setting too, since 3.5.
 */
function formatSyncConfig({ servers }: EnsembleLayout): string {
  const machines = servers.filter(({ host }) => listenHost(host) === null);
  if (machines.length < 2) return "";
  return `# Send a server that joins all of the leader's data, in case some machines were reverted to a snapshot.
forceSnapshotSync=true
`;
}

function formatSuperDigest({ superDigest }: EnsembleLayout): string {
  if (superDigest === null) return "";
  return `# The digest of the password in the cluster's storm.yaml. With this password, a client may change every node.
DigestAuthenticationProvider.superDigest=${superDigest}
`;
}

function formatMetricsConfig(host: string, port: number): string {
  return `# The port where Prometheus reads /metrics.
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpHost=${host}
metricsProvider.httpPort=${port}
`;
}

/** The maximum session timeout with ZooKeeper's usual tick of 2 s. */
const usualSessionMsMax = 40_000;

function formatSessionConfig({ tickTimeMs }: EnsembleLayout): string {
  if (20 * tickTimeMs >= usualSessionMsMax) return "";
  return `# Allow sessions of 40 s, as with the usual tick. The default is 20 ticks.\nmaxSessionTimeout=${usualSessionMsMax}\n`;
}
