/**
 * Reads the logs of a cluster, merged by time.
 * Where the nodes have machines of their own, each host reads its own logs.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { pause, waitFor } from "../../src/runtime/index.ts";
import { getNodePartPath } from "../cluster/files.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import { toNodeName } from "../cluster/node-part.ts";
import { fetchClusterSummary } from "../processes/call-nimbus.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { Site } from "../site/site.ts";
import { createSite } from "./create-site.ts";
import { checkHostResults, type LogsResult } from "./host-log-results.ts";
import { type LogEntry, type LogFilter, LogReader } from "./log-reader.ts";
import { logSources } from "./log-sources.ts";

const pollMs = 200;
/** The interval for discovering new log files in follow mode. */
const newSourcesMs = 1000;
/** `logs` waits for a topology's first log if the topology was submitted less than this long ago. */
const firstLogSecs = 30;
const levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"];

export interface LogQuery {
  /** A node, a role, a process or a topology. Default: all logs. */
  readonly source?: string | undefined;
  /** True if `source` is known to be a topology id, which saves a call to nimbus. */
  readonly isTopologyId?: boolean;
  /** The number of most recent entries to return. */
  readonly count: number;
  /** A valid regular expression that an entry must match. Default: every entry. */
  readonly grep?: string | undefined;
  /** The minimum level, such as `warn`. Default: every level. */
  readonly level?: string | undefined;
  /** True means that new entries are reported until `signal` aborts, or until the cluster's folder is deleted. */
  readonly follow: boolean;
  readonly signal: AbortSignal;
}

export interface NamedEntry {
  /** The log's name, such as `nimbus1` or `node2:6700 word-count-1-1767225600`. */
  readonly name: string;
  readonly entry: LogEntry;
}

/** Receives a log entry. `isMerged` means that several logs are being read, so the log's name should be shown. */
export type OnLogEntry = (entry: NamedEntry, isMerged: boolean) => void;

/**
 * Calls `onEntry` for each entry, oldest first. For a topology that was just submitted, it waits for the first log.
 * Rejects with SL-CLUSTER-TARGET, and with a host's error if that host may have the logs.
 */
export async function readLogs(
  context: ProvisionContext,
  layout: ClusterLayout,
  query: LogQuery,
  onEntry: OnLogEntry,
): Promise<LogsResult> {
  let notFound: unknown;
  const wait = { what: "the topology's first log", intervalMs: pollMs, timeoutMs: firstLogSecs * 1000 };
  const found = await waitFor(context.runtime, { ...wait, signal: query.signal }, async () => {
    try {
      const site = createSite(context, layout);
      const source = site.localLayout === null ? await resolveTopologyName(context, layout, query) : query.source;
      const result = await readOnHosts(site, layout, { ...query, source }, onEntry);
      if (result === null) await readLocally(context, layout, query, onEntry);
      return result ?? { lostHosts: [], failures: [] };
    } catch (error) {
      if (!isStormLabError(error, "SL-CLUSTER-TARGET") || !(await wasJustSubmitted(context, layout, query)))
        throw error;
      notFound = error;
      return null;
    }
  });
  if (found === undefined) throw notFound;
  return found;
}

/**
 * Replaces a running topology's name with its id, so that hosts do not return the logs of an earlier topology with that
 * name. Follow mode keeps the name, in order to include later submissions.
 */
async function resolveTopologyName(
  { runtime }: ProvisionContext,
  layout: ClusterLayout,
  { source, isTopologyId = false, follow }: LogQuery,
): Promise<string | undefined> {
  if (source === undefined || isTopologyId || follow) return source;
  const topologies = (await fetchClusterSummary(runtime, layout))?.topologies ?? [];
  return topologies.find(({ name }) => name === source)?.id ?? source;
}

/**
 * Returns true if the queried topology was just submitted. Always false when this runs on one of the cluster's hosts,
 * because that host may never get a worker.
 */
async function wasJustSubmitted(
  { runtime }: ProvisionContext,
  layout: ClusterLayout,
  { source, signal }: LogQuery,
): Promise<boolean> {
  if (signal.aborted || (await runtime.fs.stat(getNodePartPath(layout.folder))) !== null) return false;
  const topologies = (await fetchClusterSummary(runtime, layout))?.topologies ?? [];
  return topologies.some(
    ({ name, id, uptime_secs }) => [name, id].includes(source ?? "") && uptime_secs < firstLogSecs,
  );
}

/** A line of `logs -o ndjson`. */
interface LogLine {
  readonly log: string;
  readonly time: string | null;
  readonly level: string | null;
  readonly text: string;
}

/** Reads the logs on the hosts. Returns null if the cluster runs on this machine. */
async function readOnHosts(
  site: Site,
  { spec }: ClusterLayout,
  query: LogQuery,
  onEntry: OnLogEntry,
): Promise<LogsResult | null> {
  const { source, count, grep, level, follow, signal } = query;
  const flags = Object.entries({ lines: count, grep, level }).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  );
  const args = ["logs", ...(source === undefined ? [] : [toNodeName(spec, source)]), "--output", "ndjson", ...flags];
  const all: NamedEntry[] = [];
  const ran = await site.runOnHosts(follow ? [...args, "--follow"] : args, {
    signal,
    onLine: (json) => {
      const line = JSON.parse(json) as LogLine;
      const entry = { timeMs: line.time === null ? null : Date.parse(line.time), level: line.level, text: line.text };
      if (follow) onEntry({ name: line.log, entry }, true);
      else all.push({ name: line.log, entry });
    },
  });
  if (ran === null) return null;
  const isMerged = new Set(all.map(({ name }) => name)).size > 1;
  for (const entry of takeLast(all, count)) onEntry(entry, isMerged);
  // An interrupt makes the remote commands exit with a non-zero code, which is not a failure.
  const ended = signal.aborted ? ran.ended.map((one) => ({ ...one, code: 0 })) : ran.ended;
  return checkHostResults(source ?? "", { ...ran, ended });
}

async function readLocally(
  context: ProvisionContext,
  layout: ClusterLayout,
  query: LogQuery,
  onEntry: OnLogEntry,
): Promise<void> {
  const { source, count, follow, signal } = query;
  const { fs, clock, timers } = context.runtime;
  const admits = createFilter(query);
  const readers = new Map<string, { readonly name: string; readonly reader: LogReader }>();
  const addNewLogs = async (): Promise<void> => {
    for (const { name, path } of await logSources(context, layout, source))
      if (!readers.has(path)) readers.set(path, { name, reader: new LogReader(fs, path) });
  };
  /** Reports the last `max` of the entries that `read` finds in all logs. */
  const report = async (read: (reader: LogReader) => Promise<LogEntry[]>, max = Number.POSITIVE_INFINITY) => {
    const all: NamedEntry[] = [];
    for (const { name, reader } of readers.values()) for (const entry of await read(reader)) all.push({ name, entry });
    for (const entry of takeLast(all, max)) onEntry(entry, readers.size > 1);
  };
  await addNewLogs();
  await report((reader) => reader.readLast(count, admits), count);
  let listedMs = clock.monotonicMs();
  while (follow && !signal.aborted) {
    await report(async (reader) => (await reader.readNew()).filter(admits));
    if (clock.monotonicMs() - listedMs >= newSourcesMs) {
      listedMs = clock.monotonicMs();
      if ((await fs.stat(layout.folder)) === null) break;
      await addNewLogs();
    }
    await pause(timers, pollMs, signal);
  }
}

/** Sorts entries by time, and returns the last `count`. An entry without a time stays where it is in its log. */
function takeLast(entries: readonly NamedEntry[], count: number): NamedEntry[] {
  const lastMs = new Map<string, number>();
  const timed = entries.map((named) => {
    const ms = named.entry.timeMs ?? lastMs.get(named.name) ?? 0;
    lastMs.set(named.name, ms);
    return { named, ms };
  });
  return timed
    .sort((a, b) => a.ms - b.ms)
    .slice(Math.max(0, entries.length - count))
    .map(({ named }) => named);
}

function createFilter({ grep, level }: LogQuery): LogFilter {
  const pattern = grep === undefined ? null : new RegExp(grep, "u");
  const least = level === undefined ? 0 : levels.indexOf(level.toUpperCase());
  return (entry) => levels.indexOf(entry.level ?? "INFO") >= least && (pattern === null || pattern.test(entry.text));
}
