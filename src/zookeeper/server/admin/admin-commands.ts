/** The admin commands by name. Each returns a JSON object. Source: server/admin/Commands of ZooKeeper 3.8. */

import { redactSecrets } from "../../../platform/base/index.ts";
import { isEnsemble } from "../config/config.ts";
import { findClientHost } from "../config/config-hosts.ts";
import type { ServerSpec } from "../config/server-spec.ts";
import { versionFolder } from "../disk/file-database.ts";
import { listNumberedFiles } from "../disk/recovery.ts";
import { getZxidEpoch } from "../quorum/zxid.ts";
import { formatSessionHex } from "../requests/session-tracker.ts";
import { LearnerCounters } from "../role.ts";
import type { ZooKeeperServer } from "../server.ts";
import { ConnectionCounters } from "./connection-counters.ts";
import { collectMonitorValues } from "./monitor-values.ts";
import {
  countNodes,
  groupWatchesByPath,
  groupWatchesBySession,
  isServing,
  listConfigurationValues,
  listEnvironmentValues,
  measureDiskBytes,
  watchSummary,
} from "./server-report.ts";
import { ServerStats } from "./server-stats.ts";
import type { Sizes } from "./summary.ts";
import { versionText } from "./version.ts";

type Json = Record<string, unknown>;
type Command = (server: ZooKeeperServer, query: URLSearchParams) => Json | Promise<Json>;

const notServing = "This ZooKeeper instance is not currently serving requests";

/** Commands that also work without a quorum. */
const always: ReadonlyMap<string, Command> = new Map<string, Command>([
  ["environment", () => Object.fromEntries(listEnvironmentValues())],
  ["get_trace_mask", (server) => ({ tracemask: server.traceMask })],
  ["initial_configuration", reportInitialConfiguration],
  ["ruok", () => ({})],
  ["set_trace_mask", setTraceMask],
  ["system_properties", reportSystemProperties],
  ["zabstate", reportZabState],
]);

const whenServing: ReadonlyMap<string, Command> = new Map<string, Command>([
  ["configuration", reportConfiguration],
  ["connection_stat_reset", resetConnections],
  ["connections", (server) => reportConnections(server, "full")],
  ["dirs", reportDirectories],
  ["dump", reportDump],
  ["hash", () => ({ digests: [] })],
  ["is_read_only", (server) => ({ read_only: server.role?.mode === "read-only" })],
  ["last_snapshot", reportLastSnapshot],
  ["leader", reportLeader],
  ["monitor", reportMonitor],
  ["observer_connection_stat_reset", resetObservers],
  ["observers", reportObservers],
  ["server_stats", reportStatistics],
  ["stat_reset", resetStats],
  ["stats", async (server) => ({ ...(await reportStatistics(server)), ...reportConnections(server, "brief") })],
  ["voting_view", reportVotingView],
  ["watch_summary", watchCounts],
  ["watches", reportWatches],
  ["watches_by_path", reportWatchesByPath],
]);

/** The commands' aliases. */
const otherNames: Readonly<Record<string, string>> = {
  conf: "configuration",
  config: "configuration",
  cons: "connections",
  crst: "connection_stat_reset",
  env: "environment",
  envi: "environment",
  gtmk: "get_trace_mask",
  icfg: "initial_configuration",
  isro: "is_read_only",
  lead: "leader",
  lsnp: "last_snapshot",
  mntr: "monitor",
  obsr: "observers",
  orst: "observer_connection_stat_reset",
  srst: "stat_reset",
  srvr: "server_stats",
  stat: "stats",
  stmk: "set_trace_mask",
  sysp: "system_properties",
  wchc: "watches",
  wchp: "watches_by_path",
  wchs: "watch_summary",
};

export function listAdminCommands(): string[] {
  return [...always.keys(), ...whenServing.keys()].sort();
}

/** Runs the named admin command. `query` is the URL's query string. */
export async function runAdminCommand(server: ZooKeeperServer, requested: string, query: string): Promise<Json> {
  const name = Object.hasOwn(otherNames, requested) ? (otherNames[requested] ?? requested) : requested;
  const parameters = new URLSearchParams(query);
  const free = always.get(name);
  if (free !== undefined) return withCommandName(await free(server, parameters), name);
  const command = whenServing.get(name);
  if (command === undefined) return { command: name, error: `Unknown command: ${name}` };
  if (!isServing(server)) return { command: name, error: notServing };
  return withCommandName(await command(server, parameters), name);
}

function withCommandName(answer: Json, command: string): Json {
  return { ...answer, command, error: answer.error ?? null };
}

async function reportMonitor(server: ZooKeeperServer): Promise<Json> {
  return Object.fromEntries((await collectMonitorValues(server)).map(([key, value]) => [key, toNumeric(value)]));
}

function toNumeric(value: string | number): string | number {
  return typeof value === "string" && /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : value;
}

function reportConfiguration(server: ZooKeeperServer): Json {
  const values = listConfigurationValues(server, server.serverId).filter(([key]) => key !== "secureClientPort");
  return Object.fromEntries(values.map(([key, value]) => [toSnakeCase(key), value]));
}

function toSnakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

async function reportInitialConfiguration(server: ZooKeeperServer): Promise<Json> {
  const { source } = server.config;
  const text = Buffer.from(await server.runtime.fs.readFile(source)).toString("utf8");
  return { initial_configuration: redactSecrets(text) };
}

function resetConnections(server: ZooKeeperServer): Json {
  for (const connection of server.connections) connection.counters = new ConnectionCounters(-1);
  return {};
}

function resetStats(server: ZooKeeperServer): Json {
  server.stats = new ServerStats();
  return {};
}

function setTraceMask(server: ZooKeeperServer, query: URLSearchParams): Json {
  const given = query.get("traceMask");
  if (given === null) return { error: "setTraceMask requires long traceMask argument" };
  if (!/^[+-]?\d{1,15}$/.test(given)) return { error: `setTraceMask requires long traceMask argument, got ${given}` };
  server.traceMask = Number(given);
  return { tracemask: server.traceMask };
}

/** Only properties that make sense without a JVM are returned. */
function reportSystemProperties(): Json {
  return Object.fromEntries(listEnvironmentValues().filter(([key]) => /^(os|user)\./.test(key)));
}

/** Only a leader has observers; other servers return none. */
function reportObservers({ role }: ZooKeeperServer): Json {
  const all = role?.observers ?? [];
  return {
    synced_observers: all.filter(({ synced }) => synced).length,
    observers: all.map(({ remote, sid, establishedMs, queued, counters }) => ({
      remote_socket_address: remote,
      sid,
      established: Math.round(establishedMs),
      queued_packets: queued.length,
      queued_packets_size: queued.reduce((bytes, packet) => bytes + packet.length, 0),
      packets_received: counters.packetsReceived,
      packets_sent: counters.packetsSent,
      requests: counters.requests,
      last_zxid: counters.lastZxid,
    })),
  };
}

function resetObservers({ role }: ZooKeeperServer): Json {
  for (const observer of role?.observers ?? []) observer.counters = new LearnerCounters();
  return {};
}

function reportConnections(server: ZooKeeperServer, form: "brief" | "full"): Json {
  return { connections: listConnections(server, form === "brief"), secure_connections: [] };
}

function listConnections(server: ZooKeeperServer, isBrief: boolean): Json[] {
  return [...server.connections].map((connection) => {
    const { address, socket, state, counters } = connection;
    const base = {
      remote_socket_address: `${address}:${socket.remotePort}`,
      interest_ops: state === "open" ? 1 : 0,
      outstanding_requests: connection.queuedCount,
      packets_received: counters.packetsReceived,
      packets_sent: counters.packetsSent,
    };
    if (isBrief || state !== "open") return base;
    return {
      ...base,
      session_id: formatSessionId(connection.sessionId),
      last_operation: counters.lastOp,
      established: Math.round(connection.establishedMs),
      session_timeout: connection.timeoutMs,
      last_cxid: counters.lastCxid,
      last_zxid: counters.lastZxid,
      last_response_time: Math.round(connection.lastReceivedMs),
      last_latency: counters.lastLatencyMs,
      min_latency: counters.minLatencyMs,
      avg_latency: counters.averageLatencyMs,
      max_latency: counters.maxLatencyMs,
    };
  });
}

async function reportDirectories(server: ZooKeeperServer): Promise<Json> {
  const { snapshots, logs } = await measureDiskBytes(server);
  return { datadir_size: snapshots, logdir_size: logs };
}

function reportDump(server: ZooKeeperServer): Json {
  const expiry: Record<string, string[]> = {};
  const nowMs = server.runtime.clock.nowMs();
  for (const { sessionId, inMs } of server.role?.listSessionDeadlines() ?? []) {
    const at = String(Math.round(nowMs + inMs));
    expiry[at] = [...(expiry[at] ?? []), formatSessionId(sessionId)];
  }
  const ephemerals = [...server.tree.ephemerals].map(([id, paths]) => [formatSessionId(id), [...paths]]);
  return { expiry_time_to_session_ids: expiry, session_id_to_ephemeral_paths: Object.fromEntries(ephemerals) };
}

async function reportLastSnapshot(server: ZooKeeperServer): Promise<Json> {
  const { fs } = server.runtime;
  const newest = (await listNumberedFiles(fs, `${server.config.dataDir}/${versionFolder}`, "snapshot")).at(-1);
  if (newest === undefined) return { zxid: "-1", timestamp: -1 };
  const modifiedMs = (await fs.stat(newest.path))?.modifiedMs ?? 0;
  return { zxid: newest.zxid.toString(16), timestamp: Math.floor(modifiedMs / 1000) };
}

function reportLeader(server: ZooKeeperServer): Json {
  const id = server.leaderId();
  if (id === null) return { error: "server is not initialized" };
  return {
    is_leader: server.role?.mode === "leader",
    leader_id: id,
    leader_ip: server.config.servers.get(id)?.host ?? "",
  };
}

/** Reports the server's ZAB state, which a standalone server does not have. */
function reportZabState(server: ZooKeeperServer): Json {
  const own = isEnsemble(server.config) ? server.config.servers.get(server.serverId) : undefined;
  if (own === undefined) return { voting: false, zabstate: "" };
  return {
    myid: server.serverId,
    is_leader: server.role?.mode === "leader",
    quorum_address: `${own.host}:${own.quorumPort}`,
    election_address: `${own.host}:${own.electionPort}`,
    client_address: `${findClientHost(server.config, server.serverId) ?? "0.0.0.0"}:${server.clientPort ?? -1}`,
    voting: own.type === "participant",
    last_zxid: `0x${server.lastZxid.toString(16)}`,
    zab_epoch: getZxidEpoch(server.lastZxid),
    zab_counter: server.lastZxid % 2 ** 32,
    zabstate: isServing(server) ? "broadcast" : "election",
  };
}

async function reportStatistics(server: ZooKeeperServer): Promise<Json> {
  const { snapshots, logs } = await measureDiskBytes(server);
  const { stats, role } = server;
  return {
    version: versionText,
    read_only: role?.mode === "read-only",
    server_stats: {
      packets_sent: stats.packetsSent,
      packets_received: stats.packetsReceived,
      fsync_threshold_exceed_count: server.database.fsyncTimes.slowCount,
      client_response_stats: toSizesJson(stats.responses),
      // ZooKeeper counts these three only on ports that speak TLS.
      auth_failed_count: 0,
      non_mtlsremote_conn_count: 0,
      non_mtlslocal_conn_count: 0,
      provider_null: false,
      data_dir_size: snapshots,
      log_dir_size: logs,
      last_processed_zxid: server.lastZxid,
      outstanding_requests: role?.outstandingCount ?? 0,
      server_state: role?.mode ?? "none",
      avg_latency: stats.latency.average,
      max_latency: stats.latency.max,
      min_latency: stats.latency.min,
      num_alive_client_connections: server.connections.size,
      uptime: Math.round(server.runtime.clock.nowMs() - server.startedMs),
    },
    client_response: toSizesJson(stats.responses),
    ...(role?.mode === "leader" ? { proposal_stats: toSizesJson(stats.proposals) } : {}),
    node_count: countNodes(server),
  };
}

function toSizesJson({ last, min, max }: Sizes): Json {
  return { last_buffer_size: last, min_buffer_size: min, max_buffer_size: max };
}

function reportVotingView(server: ZooKeeperServer): Json {
  const voters = [...server.config.servers.values()].filter((spec) => spec.type === "participant");
  return { current_config: Object.fromEntries(voters.map((spec) => [spec.id, toVoterJson(spec)])) };
}

function toVoterJson(spec: ServerSpec): Json {
  return {
    server_addresses: [`${spec.host}:${spec.quorumPort}`],
    election_addresses: [`${spec.host}:${spec.electionPort}`],
    client_address: spec.client === null ? "" : `${spec.client.host ?? "0.0.0.0"}:${spec.client.port}`,
    learner_type: spec.type,
  };
}

function watchCounts(server: ZooKeeperServer): Json {
  const { connections, paths, watches: total } = watchSummary(server);
  return { num_connections: connections, num_paths: paths, num_total_watches: total };
}

function reportWatches(server: ZooKeeperServer): Json {
  const bySession = [...groupWatchesBySession(server)].map(([id, paths]) => [formatSessionId(id), paths]);
  return { session_id_to_watched_paths: Object.fromEntries(bySession) };
}

function reportWatchesByPath(server: ZooKeeperServer): Json {
  const byPath = [...groupWatchesByPath(server)].map(([path, ids]) => [path, ids.map(formatSessionId)]);
  return { path_to_session_ids: Object.fromEntries(byPath) };
}

/** Formats a session id as a string, because JSON parsers would round the number. */
function formatSessionId(id: bigint): string {
  return `0x${formatSessionHex(id)}`;
}
