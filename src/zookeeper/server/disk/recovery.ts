/**
 * Reads a server's disk at its start: the newest complete snapshot, and every transaction after it. The last log may
 * end with an unfinished write. Reading changes nothing; the caller truncates and removes files when everything was
 * readable. Source: FileTxnSnapLog.restore, FileTxnLog.truncate of ZooKeeper 3.8.
 */

import type { Proposal } from "../../../platform/wire/zookeeper/index.ts";
import type { FileSystem, Log } from "../../../runtime/index.ts";
import {
  type LogStart,
  misplacedFileError,
  missingTransactionsError,
  noSnapshotError,
  unreadableSnapshotsError,
} from "../errors.ts";
import { getZxidEpoch } from "../quorum/zxid.ts";
import type { SnapshotImage } from "./database.ts";
import { logHeader, parseFileZxid, readLogFile } from "./log-file.ts";
import { isUnfinishedSnapshot, readSnapshot, snapshotTriesMax } from "./snapshot-file.ts";
import { readSyncedMark, type SyncedMark } from "./synced-mark.ts";

export interface NumberedFile {
  readonly path: string;
  readonly zxid: number;
}

export interface TornLog {
  readonly path: string;
  readonly goodBytes: number;
}

export interface RecoverySink {
  onImage(image: SnapshotImage, zxid: number): void;
  onTransaction(proposal: Proposal): void;
  onTornTail(tail: TornLog): void;
}

export interface Folders {
  readonly snapDirectory: string;
  readonly logDirectory: string;
  readonly dataDir: string;
}

export async function listNumberedFiles(
  fs: FileSystem,
  directory: string,
  prefix: "log" | "snapshot",
): Promise<NumberedFile[]> {
  const files: NumberedFile[] = [];
  for (const name of await fs.list(directory)) {
    const zxid = parseFileZxid(name, prefix);
    if (zxid !== null) files.push({ path: `${directory}/${name}`, zxid });
  }
  return files.sort((a, b) => a.zxid - b.zxid);
}

/** Passes the snapshot and then each transaction to the sink. Throws SL-ZK-NO-SNAPSHOT and SL-ZK-LOG-DAMAGED. */
export async function recover(
  fs: FileSystem,
  log: Log,
  folders: Folders,
  trustEmpty: boolean,
  sink: RecoverySink,
): Promise<{ readonly snapshotBytes: number; readonly transactionCount: number }> {
  await checkFolders(fs, folders);
  await removeUnfinished(fs, folders.snapDirectory);
  const logs = await listNumberedFiles(fs, folders.logDirectory, "log");
  const snapshot = await loadNewestSnapshot(fs, log, folders.snapDirectory);
  if (snapshot === null) await requireCompleteHistory(fs, folders.snapDirectory, logs, trustEmpty);
  const startZxid = snapshot?.zxid ?? 0;
  if (snapshot !== null) {
    log.info(`Reading snapshot ${snapshot.path}`);
    sink.onImage(snapshot.image, startZxid);
  }
  const mark = await readSyncedMark(fs, folders.logDirectory);
  const transactionCount = await replayLogs(fs, logs, startZxid, snapshot !== null, mark, sink);
  log.info(`${transactionCount} txns loaded`);
  return { snapshotBytes: snapshot?.bytes ?? 0, transactionCount };
}

/** Throws if a required snapshot is missing, because its data would otherwise be lost silently and permanently. */
async function requireCompleteHistory(
  fs: FileSystem,
  directory: string,
  logs: readonly NumberedFile[],
  trustEmpty: boolean,
): Promise<void> {
  const unreadable = (await fs.list(directory)).filter((name) => name.startsWith("snapshot."));
  if (unreadable.length > 0) throw unreadableSnapshotsError(directory, unreadable);
  if (logs.length === 0 || trustEmpty) return;
  throw noSnapshotError(directory, classifyLogStart(logs[0]?.zxid ?? 0));
}

/** The first zxid of a standalone server, and that of an ensemble. */
const firstZxids = [1, 0x1_0000_0001];

function classifyLogStart(zxid: number): LogStart {
  if (firstZxids.includes(zxid)) return "first";
  return zxid % 2 ** 32 === 1 ? "epoch" : "later";
}

/** Detects files in the wrong folder. A changed dataLogDir would hide all transactions since the last snapshot. */
async function checkFolders(fs: FileSystem, { snapDirectory, logDirectory }: Folders): Promise<void> {
  if (snapDirectory === logDirectory) return;
  const misplacedLog = (await listNumberedFiles(fs, snapDirectory, "log"))[0];
  if (misplacedLog !== undefined)
    throw misplacedFileError(misplacedLog.path, "Snapshot directory has log files", "dataLogDir");
  const misplacedSnapshot = (await listNumberedFiles(fs, logDirectory, "snapshot"))[0];
  if (misplacedSnapshot !== undefined) {
    throw misplacedFileError(misplacedSnapshot.path, "Log directory has snapshot files", "dataDir");
  }
}

async function removeUnfinished(fs: FileSystem, directory: string): Promise<void> {
  for (const name of await fs.list(directory)) if (isUnfinishedSnapshot(name)) await fs.remove(`${directory}/${name}`);
}

async function loadNewestSnapshot(
  fs: FileSystem,
  log: Log,
  directory: string,
): Promise<(NumberedFile & { readonly image: SnapshotImage; readonly bytes: number }) | null> {
  const files = (await listNumberedFiles(fs, directory, "snapshot")).reverse().slice(0, snapshotTriesMax);
  for (const file of files) {
    const image = await readSnapshot(fs, file.path);
    if (typeof image !== "string") return { ...file, image, bytes: (await fs.stat(file.path))?.size ?? 0 };
    log.warn(`problem reading snap file ${file.path}: ${image}`);
  }
  return null;
}

/** Returns the log files, starting with the one that may contain `startZxid` + 1. */
function selectLogsFrom(logs: readonly NumberedFile[], startZxid: number): readonly NumberedFile[] {
  let first = 0;
  for (let index = 0; index < logs.length; index++) if (logs[index]!.zxid <= startZxid) first = index;
  return logs.slice(first);
}

async function replayLogs(
  fs: FileSystem,
  logs: readonly NumberedFile[],
  startZxid: number,
  hasSnapshot: boolean,
  mark: SyncedMark | null,
  sink: RecoverySink,
): Promise<number> {
  let last = startZxid;
  let count = 0;
  for (const file of selectLogsFrom(logs, startZxid)) {
    const entries = readLogFile(fs, file.path, getSyncedBytes(file, mark));
    for (;;) {
      const step = await entries.next();
      if (step.done === true) {
        if (step.value.torn || step.value.goodBytes <= logHeader.length)
          sink.onTornTail({ path: file.path, goodBytes: step.value.goodBytes });
        break;
      }
      const { proposal } = step.value;
      const { zxid } = proposal.header;
      if (zxid <= last) continue;
      // Within an epoch, zxids have no gaps. A log without any snapshot may begin anywhere.
      const anywhere = !hasSnapshot && count === 0;
      if (!anywhere && zxid !== last + 1 && getZxidEpoch(zxid) === getZxidEpoch(last)) {
        throw missingTransactionsError(file.path, `0x${last.toString(16)}`, `0x${zxid.toString(16)}`);
      }
      last = zxid;
      count++;
      sink.onTransaction(proposal);
    }
  }
  return count;
}

/**
 * Returns how much of a log is known to be synced. Logs older than the one named in `mark` are fully synced; nothing is
 * known about newer logs.
 */
function getSyncedBytes(file: NumberedFile, mark: SyncedMark | null): number {
  const marked = mark === null ? null : parseFileZxid(mark.log, "log");
  if (mark === null || marked === null || file.zxid < marked) return Number.POSITIVE_INFINITY;
  return file.zxid === marked ? mark.bytes : 0;
}

/**
 * Removes what an unfinished write has left.
 * A file without a transaction is deleted, because its name will be needed again.
 */
export async function truncateTail(fs: FileSystem, log: Log, tail: TornLog): Promise<void> {
  if (tail.goodBytes <= logHeader.length) {
    log.warn(`Removing ${tail.path}: no transaction in it was completely written`);
    await fs.remove(tail.path);
    await fs.syncDirectory(tail.path.slice(0, tail.path.lastIndexOf("/")));
    return;
  }
  log.warn(`Truncating ${tail.path} to ${tail.goodBytes} bytes: the last transaction was not completely written`);
  await truncateFile(fs, tail.path, tail.goodBytes);
}

async function truncateFile(fs: FileSystem, path: string, bytes: number): Promise<void> {
  const handle = await fs.open(path, "read-write");
  try {
    await handle.truncate(bytes);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/**
 * Implements TRUNC: removes every entry and snapshot after `zxid`. The newest files go first, so a crash leaves no gap.
 */
export async function truncateLogAfter(
  fs: FileSystem,
  logDirectory: string,
  snapDirectory: string,
  zxid: number,
): Promise<void> {
  for (const file of (await listNumberedFiles(fs, snapDirectory, "snapshot")).reverse()) {
    if (file.zxid > zxid) await fs.remove(file.path);
  }
  await fs.syncDirectory(snapDirectory);
  for (const file of (await listNumberedFiles(fs, logDirectory, "log")).reverse()) {
    if (file.zxid > zxid) {
      await fs.remove(file.path);
      await fs.syncDirectory(logDirectory);
      continue;
    }
    const keep = await findTruncationOffset(fs, file.path, zxid);
    if (keep !== null) await truncateFile(fs, file.path, keep);
    return;
  }
}

/** Returns the position after the last entry that stays. Returns null if all stay. */
async function findTruncationOffset(fs: FileSystem, path: string, zxid: number): Promise<number | null> {
  let end = logHeader.length;
  for await (const entry of readLogFile(fs, path)) {
    if (entry.proposal.header.zxid > zxid) return end;
    end = entry.end;
  }
  return null;
}

/** See `Database.readCommittedFromLog`. */
export async function readCommittedFromLog(
  fs: FileSystem,
  directory: string,
  zxid: number,
  lastProcessed: number,
  bytesMax: number,
): Promise<AsyncIterable<Proposal> | null> {
  const logs = await listNumberedFiles(fs, directory, "log");
  const files = selectLogsFrom(logs, zxid);
  if (files.length === 0 || files[0]!.zxid > zxid) return null;
  let bytes = 0;
  for (const file of files.slice(1)) bytes += (await fs.stat(file.path))?.size ?? 0;
  return bytes > bytesMax ? null : readProposals(fs, files, zxid, lastProcessed);
}

async function* readProposals(
  fs: FileSystem,
  files: readonly NumberedFile[],
  zxid: number,
  lastProcessed: number,
): AsyncGenerator<Proposal, void, void> {
  let before: Proposal | null = null;
  reading: for (const file of files) {
    for await (const { proposal } of readLogFile(fs, file.path)) {
      if (proposal.header.zxid > lastProcessed) break reading;
      if (proposal.header.zxid <= zxid) {
        before = proposal;
        continue;
      }
      if (before !== null) yield before;
      before = null;
      yield proposal;
      if (proposal.header.zxid === lastProcessed) break reading;
    }
  }
  if (before !== null) yield before;
}
