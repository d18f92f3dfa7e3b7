/** Collects a server's status as data. The four-letter words and the admin commands print it in their own ways. */

import { resolve } from "../../../platform/base/paths.ts";
import type { SessionId } from "../../../platform/wire/zookeeper/index.ts";
import { platform } from "../../../runtime/index.ts";
import { versionFolder } from "../disk/file-database.ts";
import type { ServerView } from "./server-view.ts";
import { versionText } from "./version.ts";

/** Counts the nodes as ZooKeeper does, which includes the root twice. */
export function countNodes(server: ServerView): number {
  return server.tree.nodes.size + 1;
}

export function isServing(server: ServerView): boolean {
  return server.role !== null;
}

/** Formats a number like Java: rounded to four decimals, and with `.0` for a whole number. */
export function formatJavaDouble(value: number): string {
  const rounded = Math.round(value * 10_000) / 10_000;
  return Number.isInteger(rounded) ? `${rounded}.0` : String(rounded);
}

/** Returns a text such as `Mon Nov 23 19:01:38 UTC 2026`. */
export function formatJavaDate(timeMs: number): string {
  const [weekday, day, month, year, time] = new Date(timeMs).toUTCString().replace(",", "").split(" ");
  return `${weekday} ${month} ${day} ${time} UTC ${year}`;
}

/** The paths that each session watches for data. */
export function groupWatchesBySession(server: ServerView): Map<SessionId, readonly string[]> {
  const watches = server.watches.dataWatches();
  return new Map(
    [...server.connections].flatMap((connection) => {
      const paths = watches.get(connection);
      return paths === undefined ? [] : [[connection.sessionId, [...paths]] as const];
    }),
  );
}

/** The sessions that watch each path for data. */
export function groupWatchesByPath(server: ServerView): Map<string, readonly SessionId[]> {
  const byPath = new Map<string, SessionId[]>();
  for (const [sessionId, paths] of groupWatchesBySession(server)) {
    for (const path of paths) {
      const sessions = byPath.get(path);
      if (sessions === undefined) byPath.set(path, [sessionId]);
      else sessions.push(sessionId);
    }
  }
  return byPath;
}

/** The numbers of watching connections, watched paths and watches, for `wchs`. */
export function watchSummary(server: ServerView): Record<"connections" | "paths" | "watches", number> {
  const bySession = [...groupWatchesBySession(server).values()];
  return { connections: bySession.length, paths: new Set(bySession.flat()).size, watches: bySession.flat().length };
}

/** The values of `conf` without sizes, in ZooKeeper's order. Only an ensemble has ensemble keys. */
export function listConfigurationValues(server: ServerView, serverId: number): (readonly [string, string | number])[] {
  const { config } = server;
  return [
    ["clientPort", server.clientPort ?? -1],
    ["secureClientPort", -1],
    ["dataDir", `${config.dataDir}/${versionFolder}`],
    ["dataLogDir", `${config.dataLogDir}/${versionFolder}`],
    ["tickTime", config.tickTimeMs],
    ["maxClientCnxns", config.maxClientCnxns],
    ["minSessionTimeout", config.minSessionTimeoutMs],
    ["maxSessionTimeout", config.maxSessionTimeoutMs],
    ["clientPortListenBacklog", -1],
    ["serverId", serverId],
  ];
}

/** The bytes of all snapshots and of all logs. */
export async function measureDiskBytes({ runtime, config }: ServerView): Promise<{ snapshots: number; logs: number }> {
  const measureFolder = async (folder: string): Promise<number> => {
    let bytes = 0;
    for (const name of await runtime.fs.list(folder)) bytes += (await runtime.fs.stat(`${folder}/${name}`))?.size ?? 0;
    return bytes;
  };
  return {
    snapshots: await measureFolder(`${config.dataDir}/${versionFolder}`),
    logs: await measureFolder(`${config.dataLogDir}/${versionFolder}`),
  };
}

/** The values of `envi`. Its JVM-specific keys describe the Node runtime instead. */
export function listEnvironmentValues(): (readonly [string, string])[] {
  return [
    ["zookeeper.version", versionText],
    ["host.name", "localhost"],
    ["node.version", process.version],
    ["os.name", platform],
    ["os.arch", process.arch],
    ["user.dir", resolve()],
  ];
}
