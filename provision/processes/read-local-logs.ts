/** Reads the logs of the nodes on this machine, merged by time. */

import { pause } from "../../src/runtime/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { type LogEntry, type LogFilter, LogReader } from "./log-reader.ts";
import { logSources } from "./log-sources.ts";

const pollMs = 200;
/** The interval for discovering new log files in follow mode. */
const newSourcesMs = 1000;
const levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"];

export interface LogSelection {
  /** A node, a role, a process or a topology. Default: all logs. */
  readonly source?: string | undefined;
  /** True if `source` is the id of a running topology. Only nodes with slots are asked, and nothing is waited for. */
  readonly isTopologyId?: boolean;
  /** The number of most recent entries to return. */
  readonly count: number;
  /** A valid regular expression that an entry must match. Default: every entry. */
  readonly grep?: string | undefined;
  /** The minimum level, such as `warn`. Default: every level. */
  readonly level?: string | undefined;
  /** True means that new entries are reported until `signal` aborts, or until the cluster's folder is deleted. */
  readonly follow: boolean;
}

export interface LogQuery extends LogSelection {
  readonly signal: AbortSignal;
}

export interface NamedEntry {
  /** The log's name, such as `nimbus1` or `node2:6700 word-count-1-1767225600`. */
  readonly name: string;
  readonly entry: LogEntry;
}

/** Receives a log entry. `isMerged` means that several logs are being read, so the log's name should be shown. */
export type OnLogEntry = (entry: NamedEntry, isMerged: boolean) => void;

/** Calls `onEntry` for each entry, oldest first. Rejects with SL-CLUSTER-TARGET. */
export async function readLocalLogs(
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
export function takeLast(entries: readonly NamedEntry[], count: number): NamedEntry[] {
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
