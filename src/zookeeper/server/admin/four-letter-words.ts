/**
 * Answers the four-letter words: a client sends four bytes instead of a packet, gets a text, and the connection ends.
 * Source: 3.8's server/command.
 */

import type { Connection } from "../requests/connection.ts";
import { formatSessionHex } from "../requests/session-tracker.ts";
import { ConnectionCounters } from "./connection-counters.ts";
import { collectMonitorValues } from "./monitor-values.ts";
import {
  countNodes,
  formatJavaDate,
  formatJavaDouble,
  groupWatchesByPath,
  groupWatchesBySession,
  isServing,
  listConfigurationValues,
  listEnvironmentValues,
  measureDiskBytes,
  watchSummary,
} from "./server-report.ts";
import { ServerStats } from "./server-stats.ts";
import type { ServerView } from "./server-view.ts";
import { versionText } from "./version.ts";

const notServing = "This ZooKeeper instance is not currently serving requests\n";
type WordResponse = string | Promise<string>;

const words: ReadonlyMap<string, (server: ServerView) => WordResponse> = new Map<
  string,
  (server: ServerView) => WordResponse
>([
  ["conf", (server) => runIfServing(server, () => renderConfiguration(server))],
  ["cons", (server) => runIfServing(server, () => `${renderConnections(server)}\n`)],
  ["crst", (server) => runIfServing(server, () => resetConnections(server))],
  ["dirs", (server) => runIfServing(server, () => renderDirectories(server))],
  ["dump", (server) => runIfServing(server, () => renderDump(server))],
  [
    "envi",
    () =>
      `Environment:\n${listEnvironmentValues()
        .map(([key, value]) => `${key}=${value}\n`)
        .join("")}`,
  ],
  ["gtmk", (server) => String(server.traceMask)],
  ["hash", (server) => runIfServing(server, () => "\n")],
  ["isro", (server) => describeWritability(server)],
  ["mntr", (server) => runIfServing(server, () => renderMonitor(server))],
  ["ruok", () => "imok"],
  ["srst", (server) => runIfServing(server, () => resetStats(server))],
  ["srvr", (server) => runIfServing(server, () => `Zookeeper version: ${versionText}\n${renderServer(server)}`)],
  ["stat", (server) => runIfServing(server, () => renderStatistics(server))],
  ["stmk", (server) => String(server.traceMask)],
  ["wchc", (server) => runIfServing(server, () => renderWatchesBySession(server))],
  ["wchp", (server) => runIfServing(server, () => renderWatchesByPath(server))],
  ["wchs", (server) => runIfServing(server, () => watchCounts(server))],
]);

/** Returns the response to `isro`. */
function describeWritability(server: Parameters<typeof isServing>[0]): string {
  if (!isServing(server)) return "null";
  return server.role?.mode === "read-only" ? "ro" : "rw";
}

const wordsByNumber = new Map([...words.keys()].map((word) => [Buffer.from(word, "latin1").readInt32BE(0), word]));

/** Returns the word that these four bytes spell. Null means that there is none. */
export function findFourLetterWord(number: number): string | null {
  return wordsByNumber.get(number) ?? null;
}

export function runFourLetterWord(server: ServerView, word: string): WordResponse {
  const allowed = server.config.fourLetterWords;
  if (!allowed.has("*") && !allowed.has(word)) return `${word} is not executed because it is not in the whitelist.\n`;
  return words.get(word)?.(server) ?? "";
}

function runIfServing(server: ServerView, answer: () => WordResponse): WordResponse {
  return isServing(server) ? answer() : notServing;
}

function renderServer(server: ServerView): string {
  const { stats, role } = server;
  const { latency, proposals } = stats;
  const lines = [
    `Latency min/avg/max: ${latency.min}/${formatJavaDouble(latency.average)}/${latency.max}`,
    `Received: ${stats.packetsReceived}`,
    `Sent: ${stats.packetsSent}`,
    `Connections: ${server.connections.size}`,
    `Outstanding: ${role?.outstandingCount ?? 0}`,
    `Zxid: 0x${server.lastZxid.toString(16)}`,
    `Mode: ${role?.mode ?? "none"}`,
    `Node count: ${countNodes(server)}`,
  ];
  if (role?.mode === "leader") {
    lines.push(`Proposal sizes last/min/max: ${proposals.last}/${proposals.min}/${proposals.max}`);
  }
  return `${lines.join("\n")}\n`;
}

function renderStatistics(server: ServerView): string {
  const clients = [...server.connections].map((connection) => ` ${renderBriefLine(connection)}\n`).join("");
  return `Zookeeper version: ${versionText}\nClients:\n${clients}\n${renderServer(server)}`;
}

function renderBriefLine(connection: Connection): string {
  const { address, socket, state, queuedCount, counters } = connection;
  const packets = `recved=${counters.packetsReceived},sent=${counters.packetsSent}`;
  return `/${address}:${socket.remotePort}[${state === "open" ? 1 : 0}](queued=${queuedCount},${packets})`;
}

function renderConnections(server: ServerView): string {
  return [...server.connections].map((connection) => ` ${renderFullLine(connection)}\n`).join("");
}

function renderFullLine(connection: Connection): string {
  const { counters } = connection;
  const brief = renderBriefLine(connection);
  if (connection.state !== "open") return brief;
  const lastCxid = counters.lastCxid < 0 ? "" : `lcxid=0x${counters.lastCxid.toString(16)},`;
  return (
    `${brief.slice(0, -1)},sid=0x${formatSessionHex(connection.sessionId)},lop=${counters.lastOp},` +
    `est=${Math.round(connection.establishedMs)},` +
    `to=${connection.timeoutMs},${lastCxid}lzxid=0x${formatSessionHex(BigInt(counters.lastZxid))},` +
    `lresp=${Math.round(connection.lastReceivedMs)},llat=${counters.lastLatencyMs},minlat=${counters.minLatencyMs},` +
    `avglat=${counters.averageLatencyMs},maxlat=${counters.maxLatencyMs})`
  );
}

function resetConnections(server: ServerView): string {
  for (const connection of server.connections) connection.counters = new ConnectionCounters(-1);
  return "Connection stats reset.\n";
}

function resetStats(server: ServerView): string {
  server.stats = new ServerStats();
  return "Server stats reset.\n";
}

async function renderConfiguration(server: ServerView): Promise<string> {
  const { snapshots, logs } = await measureDiskBytes(server);
  const lines = listConfigurationValues(server, server.serverId).flatMap(([key, value]) => {
    const line = `${key}=${value}`;
    if (key === "dataDir") return [line, `dataDirSize=${snapshots}`];
    return key === "dataLogDir" ? [line, `dataLogSize=${logs}`] : [line];
  });
  return `${[...lines, ...server.ensembleLines].join("\n")}\n`;
}

async function renderDirectories(server: ServerView): Promise<string> {
  const { snapshots, logs } = await measureDiskBytes(server);
  return `datadir_size: ${snapshots}\nlogdir_size: ${logs}\n`;
}

function renderDump(server: ServerView): string {
  const sessions = [...(server.role?.listSessionDeadlines() ?? [])].map(
    ({ sessionId, inMs }) => [inMs, `0x${formatSessionHex(sessionId)}`] as const,
  );
  const connections = server
    .listConnectionDeadlines()
    .map(
      ({ connection: { address, socket, sessionId }, inMs }) =>
        [inMs, `ip: /${address}:${socket.remotePort} sessionId: 0x${formatSessionHex(sessionId)}`] as const,
    );
  const { ephemerals } = server.tree;
  let text = `SessionTracker dump:\nSession ${renderExpirySets(server, sessions)}`;
  text += `ephemeral nodes dump:\nSessions with Ephemerals (${ephemerals.size}):\n`;
  for (const [sessionId, paths] of ephemerals) {
    text += `0x${formatSessionHex(sessionId)}:\n${[...paths].map((path) => `\t${path}\n`).join("")}`;
  }
  return `${text}Connections dump:\nConnections ${renderExpirySets(server, connections)}`;
}

/** Sessions that expire together are listed together. Source: ExpiryQueue.dump of 3.8. */
function renderExpirySets(server: ServerView, entries: readonly (readonly [inMs: number, text: string])[]): string {
  const nowMs = server.runtime.clock.nowMs();
  const sets = new Map<number, string[]>();
  for (const [inMs, text] of entries) {
    const at = Math.round(nowMs + inMs);
    sets.set(at, [...(sets.get(at) ?? []), `\t${text}\n`]);
  }
  const lines = [...sets]
    .sort(([a], [b]) => a - b)
    .map(([at, texts]) => `${texts.length} expire at ${formatJavaDate(at)}:\n${texts.join("")}`);
  return `Sets (${sets.size})/(${entries.length}):\n${lines.join("")}`;
}

async function renderMonitor(server: ServerView): Promise<string> {
  return (await collectMonitorValues(server)).map(([key, value]) => `zk_${key}\t${value}\n`).join("");
}

function watchCounts(server: ServerView): string {
  const { connections, paths, watches } = watchSummary(server);
  return `${connections} connections watching ${paths} paths\nTotal watches:${watches}\n`;
}

function renderWatchesByPath(server: ServerView): string {
  const lines = [...groupWatchesByPath(server)].flatMap(([path, ids]) => [
    path,
    ...ids.map((id) => `\t0x${formatSessionHex(id)}`),
  ]);
  return `${lines.map((line) => `${line}\n`).join("")}\n`;
}

function renderWatchesBySession(server: ServerView): string {
  const lines = [...groupWatchesBySession(server)].flatMap(([id, paths]) => [
    `0x${formatSessionHex(id)}`,
    ...paths.map((path) => `\t${path}`),
  ]);
  return `${lines.map((line) => `${line}\n`).join("")}\n`;
}
