/**
 * Removes snapshots and logs that no recovery can need. It keeps the newest N valid snapshots, and every log that is
 * needed to recover from the oldest kept snapshot. Source: DatadirCleanupManager, PurgeTxnLog of ZooKeeper 3.8.
 */
import { getErrorMessage, pushAll } from "../../../platform/base/index.ts";
import type { FileSystem, Runtime } from "../../../runtime/index.ts";
import type { FileDatabase } from "./file-database.ts";
import { listNumberedFiles } from "./recovery.ts";
import { isSealed } from "./snapshot-file.ts";

export interface PurgeOptions {
  /** The number of snapshots to keep, at least 3. */
  readonly snapRetainCount: number;
  /** The purge interval, or 0 to disable purging. */
  readonly intervalHours: number;
}

const hourMs = 60 * 60 * 1000;

/** Purges now and at each interval. Returns a function that cancels the schedule. */
export function schedulePurge(
  { fs, log, timers }: Runtime,
  { snapDirectory, logDirectory }: FileDatabase,
  { snapRetainCount, intervalHours }: PurgeOptions,
): () => Promise<void> {
  log.info(`autopurge.snapRetainCount set to ${snapRetainCount}`);
  log.info(`autopurge.purgeInterval set to ${intervalHours}`);
  if (intervalHours <= 0) {
    log.info("Purge task is not scheduled.");
    return async () => {};
  }
  const run = (): Promise<void> => {
    log.info("Purge task started.");
    return purge(fs, snapDirectory, logDirectory, snapRetainCount).then(
      (removed) => log.info(`Purge task completed. Removed ${removed.length} files`),
      (error: unknown) => log.error(`Error occurred while purging: ${getErrorMessage(error)}`),
    );
  };
  let running = run();
  const timer = timers.every(intervalHours * hourMs, () => {
    running = run();
  });
  return () => {
    timer.cancel();
    return running;
  };
}

/** Returns the removed paths, oldest first. Removes nothing when there are fewer valid snapshots than `retainCount`. */
export async function purge(
  fs: FileSystem,
  snapDirectory: string,
  logDirectory: string,
  retainCount: number,
): Promise<string[]> {
  const snapshots = await listNumberedFiles(fs, snapDirectory, "snapshot");
  const valid: number[] = [];
  for (const file of [...snapshots].reverse()) {
    // Count each zxid once, because the same snapshot may exist both compressed (by Apache) and uncompressed.
    const isCounted = valid.length >= retainCount || valid.includes(file.zxid);
    if (!isCounted && (await isSealed(fs, file.path))) valid.push(file.zxid);
  }
  const oldestKept = valid.at(-1);
  if (oldestKept === undefined || valid.length < retainCount) return [];
  const removed = snapshots.filter((file) => file.zxid < oldestKept).map((file) => file.path);
  const logs = await listNumberedFiles(fs, logDirectory, "log");
  const covering = logs.findLast((file) => file.zxid <= oldestKept)?.zxid ?? 0;
  pushAll(
    removed,
    logs.filter((file) => file.zxid < covering).map((file) => file.path),
  );
  for (const path of removed) await fs.remove(path);
  return removed;
}
