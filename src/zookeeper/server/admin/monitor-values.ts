/**
 * The values of `mntr` and the admin command `monitor`, under ZooKeeper's names. Source: ServerMetrics, QuorumPeer of
 * ZooKeeper 3.8.
 */
import type { FileSystem } from "../../../runtime/index.ts";
import { countNodes, formatJavaDouble } from "./server-report.ts";
import type { ServerView } from "./server-view.ts";
import type { Summary } from "./summary.ts";
import { versionText } from "./version.ts";

type MonitorValue = readonly [key: string, value: string | number];
/** A named value. A `Summary` expands to several values in `mntr`. */
export type Measurement = readonly [key: string, value: string | number | Summary];

/** Returns the values of `mntr`, named without the prefix `zk_`. */
export async function collectMonitorValues(server: ServerView): Promise<MonitorValue[]> {
  const measured = await collectMeasurements(server);
  return measured.flatMap(([key, value]) => (typeof value === "object" ? expandSummary(key, value) : [[key, value]]));
}

/** Like `collectMonitorValues`, but does not expand summaries. */
export async function collectMeasurements(server: ServerView): Promise<Measurement[]> {
  const { stats, role, database } = server;
  const files = await countFileDescriptors(server.runtime.fs);
  return [
    ["version", versionText],
    ["server_state", role?.mode ?? "none"],
    ["ephemerals_count", server.tree.ephemeralCount],
    ["num_alive_connections", server.connections.size],
    ["avg_latency", formatJavaDouble(stats.latency.average)],
    ["outstanding_requests", role?.outstandingCount ?? 0],
    ["znode_count", countNodes(server)],
    ["global_sessions", database.sessions.size],
    ["local_sessions", 0],
    ["packets_sent", stats.packetsSent],
    ["packets_received", stats.packetsReceived],
    ["watch_count", server.watches.count],
    ["min_latency", stats.latency.min],
    ["max_latency", stats.latency.max],
    ["max_file_descriptor_count", files.max],
    ["open_file_descriptor_count", files.open],
    ["approximate_data_size", server.tree.approximateDataBytes],
    ["last_client_response_size", stats.responses.last],
    ["max_client_response_size", stats.responses.max],
    ["min_client_response_size", stats.responses.min],
    ["uptime", Math.round(server.runtime.clock.nowMs() - server.startedMs)],
    ["bytes_received_count", stats.bytesReceived],
    ["response_bytes", stats.responseBytes],
    ["connection_request_count", stats.connectionRequests],
    ["connection_revalidate_count", stats.connectionRevalidations],
    ["connection_rejected", stats.connectionsRejected],
    ["sessionless_connections_expired", stats.sessionlessExpired],
    ["stale_sessions_expired", stats.sessionsExpired],
    ["readlatency", stats.readLatency],
    ["updatelatency", stats.updateLatency],
    ["fsynctime", database.fsyncTimes],
    ["snapshottime", database.snapshotTimes],
    ...(role?.mode === "leader" ? listProposalSizes(server) : []),
    ...(role?.listMonitorValues() ?? []),
  ];
}

function listProposalSizes({ stats }: ServerView): MonitorValue[] {
  const { last, min, max } = stats.proposals;
  return [
    ["last_proposal_size", last],
    ["min_proposal_size", min],
    ["max_proposal_size", max],
  ];
}

function expandSummary(name: string, times: Summary): MonitorValue[] {
  return [
    [`avg_${name}`, formatJavaDouble(times.average)],
    [`min_${name}`, Math.round(times.min)],
    [`max_${name}`, Math.round(times.max)],
    [`cnt_${name}`, times.count],
    [`sum_${name}`, Math.round(times.sum)],
  ];
}

/** Returns the file descriptors of this process; −1 where the system does not report them. */
async function countFileDescriptors(fs: FileSystem): Promise<{ readonly open: number; readonly max: number }> {
  // Best effort: `mntr` must work even when no descriptor is left.
  try {
    const open = (await fs.list("/proc/self/fd")).length;
    const limits = Buffer.from(await fs.readFile("/proc/self/limits")).toString("utf8");
    return { open, max: Number(/^Max open files\s+(\d+)/m.exec(limits)?.[1] ?? -1) };
  } catch {
    return { open: -1, max: -1 };
  }
}
